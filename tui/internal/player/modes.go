package player

// mode is what the user is doing in a lesson. It decides the card and the keys.
type mode int

const (
	reading   mode = iota // a step of the run
	guessing              // the question about the next step
	onBoard               // a screen of the material that has no cursor, such as a sheet or a dial
	summingUp             // the summary after the last step, which may be the lesson's ending
)

// staging is how the run is shown, in any [mode].
type staging int

const (
	alone     staging = iota
	compared          // beside another variant
	presented         // to an audience
	blanked           // presented, with the screen dark
)

func (p *Player) atEnd() bool { return p.mode == summingUp }

func (p *Player) comparing() bool { return p.staging == compared }

func (p *Player) presenting() bool { return p.staging == presented || p.staging == blanked }

func (p *Player) stopComparing() {
	if p.comparing() {
		p.staging = alone
	}
}

// setAsking opens or closes the question about the next step. A board and a summary have none.
func (p *Player) setAsking(open bool) {
	switch {
	case p.mode == reading && open:
		p.mode = guessing
	case p.mode == guessing && !open:
		p.mode = reading
	}
}
