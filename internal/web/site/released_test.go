package site

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
)

// released reads a file that was recorded from the site of 4ddd3021.
func (v visitor) released(name string) []byte {
	data, err := os.ReadFile("../../dev/compat/testdata/4ddd3021/" + name)
	must(v.t, err)
	return data
}

// visitReleasedLinks opens a link to every move and option of the course, and to a moment of each run on its routes.
func visitReleasedLinks(v visitor) {
	const follow = `new Promise(done => {
		history.replaceState(null, "", "#elsewhere");
		const wins = () => !!document.querySelector("#dial .current.breaking");
		addEventListener("hashchange", () => done({...lockstep.now(), wins: wins()}), {once: true});
		location.hash = %q;
	})`
	var links []struct {
		Page, Fragment, Move, Variant, Option string
		Wins                                  bool
	}
	must(v.t, json.Unmarshal(v.released("links.json"), &links))
	page := ""
	for _, link := range links {
		if link.Page != page {
			page = link.Page
			v.visit(page)
		}
		var got struct {
			Move, Screen, Variant string
			Wins                  bool
			At                    float64
		}
		v.Eval(fmt.Sprintf(follow, link.Fragment), &got)
		arrived := got.Variant == link.Variant && got.At > 0 // a lock's requests may change, and shift the moment
		if link.Move != "" {
			arrived = got.Move == link.Move && strings.HasPrefix(got.Screen, "dial") &&
				(link.Option == "" || got.Wins == link.Wins)
		}
		if !arrived {
			v.t.Errorf("%+v opens %+v", link, got)
		}
	}
}

// visitReleasedStorage returns with the local storage of a reader who has taken the course and a mock interview.
func visitReleasedStorage(v visitor) {
	v.visit(Index)
	v.Eval(fmt.Sprintf("localStorage.clear(); Object.assign(localStorage, %s); 0", v.released("storage.json")), nil)
	v.visit("score.html#lang=en")
	v.sees("#total", "7 of 8")
	v.sees("#broke", "10")
	v.finds(`document.querySelectorAll("#path .done").length == 12`)
	v.finds(`document.querySelector("#again a").dataset.lesson == "why/03-lock-and-transaction"`)
	v.visit("interview.html#lang=en")
	v.sees("#all", "4 of ")
	v.sees("#weak", "3")
	v.visit(coursePath("why/01-local-mutex"))
	v.Eval("sessionStorage.clear(); "+readToEnding+"()", nil)
	v.finds("!sessionStorage.taught") // the reader knows the signs
}
