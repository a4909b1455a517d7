/** Due times handled in one transaction: some ten milliseconds of work, so that nobody waits long for a row of it. */
const size = 25

/** Cuts a list into pieces that are handled one after the other. */
export const inBatches = <T>(all: readonly T[]): T[][] =>
  Array.from({ length: Math.ceil(all.length / size) }, (_, at) => all.slice(at * size, (at + 1) * size))
