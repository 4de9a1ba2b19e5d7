package layout

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

var textWaiting = i18n.New("%d waiting", "%d 个在等待")

// addCrowd counts the clients of a crowd that are woken, wait or are wrong.
func (p planner) addCrowd() {
	lane := p.run.CrowdLane()
	if lane == scene.None {
		return
	}
	for c, end := range spans(p, p.run.Crowd.Woken) {
		if c.Value == 1 && hasState(p.run) { // a row counts them
			continue
		}
		p.add(StyleWoken, lane, c.Step, end, "", i18n.Sprintf("%d woken", "%d 个被唤醒", c.Value)).Count = c.Value
		if p.run.Crowd.Herd.At(c.Step) {
			p.add(StyleHerd, lane, c.Step, c.Step, scene.ToneWrong).Count = c.Value
		}
	}
	text := textWaiting
	if w := p.run.Crowd.Waiting; len(w) > 0 && w[len(w)-1].Value == 0 &&
		!p.lasts(w[0].Step, w[len(w)-1].Step, 2*briefGap) {
		text = i18n.New("%d wait briefly", "%d 个稍等片刻")
	}
	for c, end := range spans(p, p.run.Crowd.Waiting) {
		p.add(StyleHeap, lane, c.Step, end, "", text.With(c.Value)).Count = c.Value
	}
	labelled := false // only the first to be wrong are counted
	for c, end := range spans(p, p.run.Crowd.Wrong) {
		s := p.add(StyleWrongCrowd, lane, c.Step, end, scene.ToneWrong)
		if s.Count = c.Value; !labelled {
			s.Forms = []i18n.Text{
				i18n.Sprintf("%d acting without the lock", "%d 个没有锁却在行事", c.Value),
				i18n.Sprintf("%d without the lock", "%d 个没有锁", c.Value),
			}
		}
		labelled = true
	}
	var waiting scene.Track[int]
	for step := range p.run.Steps {
		n := p.run.Crowd.Waiting.At(step)
		if n <= p.run.Crowd.Woken.At(step) {
			n = 0
		}
		waiting.Set(step, n)
	}
	for c, end := range spans(p, waiting) {
		p.add(StyleWaiting, lane, c.Step, end, "", textWaiting.With(c.Value)).Count = c.Value
	}
}
