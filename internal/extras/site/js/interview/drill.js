// Which cards are asked, and in which order. These are the rules of the Go package drill; a test holds the two equal.

/** @typedef {{subject: string, minutes: number, difficulty: number}} Timed */

// The states of a card. Lower states are asked first.
export const WEAK = 0;
export const NEW = 1;
export const PRACTISED = 2;

export const MOCK_MINUTES = 20;

/**
 * @param {number} mentioned
 * @param {number} points
 */
export const grade = (mentioned, points) => (4 * mentioned >= 3 * points ? PRACTISED : WEAK);

/**
 * @template T
 * @param {T[]} cards
 * @param {(card: T) => number} state
 */
export const order = (cards, state) => [...cards].sort((a, b) => state(a) - state(b));

/**
 * Gives the position at which the weak card round[at] is asked again, or -1 if it has returned already.
 * @param {unknown[]} round
 * @param {number} at
 */
export function returnAt(round, at) {
  return round.filter((card) => card === round[at]).length > 1 ? -1 : Math.min(at + 4, round.length);
}

/**
 * Fills the time with weak cards, then new ones, then the rest. New cards of difficulty 0 precede the other
 * new ones. Otherwise it spreads a state's cards over the subjects, and takes new cards from easy to hard and
 * the others by lot.
 * @template {Timed} T
 * @param {T[]} cards
 * @param {(card: T) => number} state
 * @param {(n: number) => number} random from 0 to n-1
 */
export function mock(cards, state, random) {
  const lots = cards.map((card) => ({
    card,
    state: state(card),
    rank: state(card) === NEW ? card.difficulty : 1 + random(1000),
  }));
  /** @type {T[]} */
  const drawn = [];
  /** @param {T} card */
  const asked = (card) => drawn.filter(({ subject }) => subject === card.subject).length;
  for (let minutes = MOCK_MINUTES; ; ) {
    const left = lots.filter(({ card }) => card.minutes <= minutes && !drawn.includes(card));
    if (left.length === 0) return cards.filter((card) => drawn.includes(card));
    left.sort(
      (a, b) => a.state - b.state || Math.sign(a.rank) - Math.sign(b.rank) || asked(a.card) - asked(b.card) || a.rank - b.rank,
    );
    drawn.push(left[0].card);
    minutes -= left[0].card.minutes;
  }
}
