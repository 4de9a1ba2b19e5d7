package truth

import (
	"testing"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/layout"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// rule says when a sign of some style is true.
type rule struct {
	sign  func(claim) bool         // whatever its label says
	label func(claim, string) bool // for a label that is a name or a value; nil checks its claim
}

var rules = map[layout.Style]rule{
	layout.StyleWaits:      {sign: anyMember(waits)},
	layout.StyleOwnerWaits: {sign: lasting(waits)},
	layout.StyleHolds:      {sign: lasting(undisputed)},
	layout.StyleRead:       {sign: lasting(reader)},
	layout.StyleWrite:      {sign: lasting(writer)},
	layout.StyleWrong:      {sign: lasting(mistaken)},
	layout.StyleOverlap:    {sign: lasting(believes)},
	layout.StyleWorks:      {sign: lasting(overdue)},

	layout.StyleStrand:        {sign: claim.owns, label: claim.namesLock},
	layout.StyleShare:         {sign: claim.owns},
	layout.StyleOwnStrand:     {sign: lasting(believes), label: claim.namesLock},
	layout.StyleFreeStrand:    {sign: claim.isFree},
	layout.StyleBarredStrand:  {sign: claim.isBarred},
	layout.StyleUnknownStrand: {sign: lasting(lacksServer)},

	layout.StyleCrash:    {sign: enters(trace.StateCrashed)},
	layout.StyleDown:     {sign: enters(trace.StateCrashed)},
	layout.StyleCrashed:  {sign: inState(trace.StateCrashed)},
	layout.StyleExit:     {sign: enters(trace.StateExited)},
	layout.StylePaused:   {sign: inState(trace.StatePaused)},
	layout.StyleStruck:   {sign: claim.faulted},
	layout.StyleDowntime: {sign: claim.faulted},
	layout.StyleNetwork:  {sign: claim.faulted},
	layout.StyleSplit:    {sign: hasFact("group-partition")},
	layout.StyleSide:     {sign: hasFact("group-partition")},
	layout.StyleWall:     {sign: claim.separates},
	layout.StyleWalled:   {sign: claim.splits},
	layout.StylePromoted: {sign: claim.promoted},

	layout.StylePath:      {sign: claim.travels},
	layout.StyleLost:      {sign: claim.isLost},
	layout.StyleMissed:    {sign: claim.isLost},
	layout.StyleLostCopy:  {sign: claim.missed},
	layout.StyleGhost:     {sign: claim.missed},
	layout.StyleGhostCopy: {sign: claim.missed},
	layout.StyleDecisive:  {sign: claim.decides},
	layout.StyleArrival:   {sign: claim.arrives},
	layout.StyleChange:    {sign: claim.arrives},
	layout.StyleRequest:   {sign: claim.arrives},
	layout.StyleRenewal:   {sign: claim.renews},
	layout.StyleLeaving:   {sign: claim.leaves},

	layout.StyleProposal:        {sign: claim.proposes},
	layout.StyleProposalCopy:    {sign: claim.copiesProposal},
	layout.StyleAcknowledgement: {sign: claim.acknowledges},
	layout.StyleAccepted:        {sign: onlyLabel},
	layout.StyleOutage:          {sign: claim.lacksMajority},

	layout.StyleRefused:   {sign: claim.failsToTake},
	layout.StyleDenied:    {sign: claim.denied},
	layout.StyleFailed:    {sign: claim.turnedDown},
	layout.StyleIdle:      {sign: onlyLabel},
	layout.StyleTurn:      {sign: onlyLabel},
	layout.StyleRenewed:   {sign: claim.renews},
	layout.StyleRemark:    {sign: claim.requested},
	layout.StyleToken:     {sign: lasting(believes)},
	layout.StyleSameToken: {sign: func(c claim) bool { return c.sharesToken(c.events[1:]) }},
	layout.StyleWake:      {sign: claim.woken},
	layout.StyleBegin:     {sign: executes("BEGIN", "START")},
	layout.StyleEnd:       {sign: executes("COMMIT", "ROLLBACK")},
	layout.StyleStatement: {sign: func(c claim) bool { return c.arrives() || c.Says.ID == "takes-snapshot" }},
	layout.StyleFateful:   {sign: claim.arrives},
	layout.StyleLocking:   {sign: claim.arrives},

	layout.StylePlan:        {sign: atStart, label: anyName},
	layout.StyleTransaction: {sign: claim.inTransaction},
	layout.StyleWatch:       {sign: claim.watches},
	layout.StyleBlocked:     {sign: claim.blocked},
	layout.StyleStalls:      {sign: claim.blocked},
	layout.StyleChore:       {sign: anyMember(busy), label: claim.namesAction},
	layout.StyleNamedWork:   {sign: anyMember(busy), label: claim.namesWork},
	layout.StyleBlocks:      {sign: claim.blocked},

	layout.StyleGauge:       {sign: claim.drains},
	layout.StyleServerGauge: {sign: claim.drains},
	layout.StyleExpiry:      {sign: claim.atServer},
	layout.StyleGaugeEnd:    {sign: claim.atServer},
	layout.StyleCopy:        {sign: onlyLabel, label: claim.namesCopy},
	layout.StyleGaugedCopy:  {sign: onlyLabel, label: claim.namesCopy},
	layout.StyleState:       {sign: onlyLabel, label: claim.namesContent},
	layout.StyleGone:        {sign: claim.inRow, label: claim.namesEnd},

	layout.StyleWrongCrowd: {sign: onlyLabel},

	layout.StyleBadge:     {sign: lasting(mistaken)},
	layout.StyleAlarm:     {sign: onlyLabel},
	layout.StyleLease:     {sign: lasting(believes)},
	layout.StyleMonitor:   {sign: claim.ownEvent},
	layout.StyleGap:       {sign: lasting(lacksServer)},
	layout.StyleGaugeName: {sign: atStart, label: anyName},
	layout.StyleFree:      {sign: lasting(unowned), label: anyName},
	layout.StyleLock:      {sign: claim.owns, label: claim.namesLock},
	layout.StyleFirstHeld: {sign: claim.owns, label: claim.namesHolds},
	layout.StyleHeld:      {sign: claim.owns, label: claim.namesHolds},
}

func TestRules_coverAllStyles(t *testing.T) {
	for _, style := range layout.Styles() {
		if rules[style].sign == nil {
			t.Errorf("the style %s has no rule", style)
		}
	}
}
