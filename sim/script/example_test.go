package script_test

import (
	"fmt"
	"log"

	"github.com/lockstep-sim/lockstep/sim/script"
)

func Example() {
	scenario, err := script.Parse("crash.scn", []byte(`
variant crash expect no-violation
client A: acquire; work 10s; release
client B: at 100ms acquire; release
fault crash A at 500ms
`))
	if err != nil {
		log.Fatal(err)
	}
	for _, client := range scenario.Clients {
		fmt.Println(client.Name.Text, "has", len(client.Steps), "steps")
	}
	// Output:
	// A has 3 steps
	// B has 2 steps
}

// An error names the line and the column.
func ExampleParse_mistake() {
	_, err := script.Parse("typo.scn", []byte("variant v expect no-violation\nclient A: aquire; release\n"))
	fmt.Println(err)
	// Output:
	// typo.scn:2:11: unknown verb "aquire": did you mean "acquire"?
}
