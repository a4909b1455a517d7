/** Items per transaction. A batch takes some ten milliseconds, so no other transaction waits long for its row locks. */
const BATCH_SIZE = 25

/** Splits a list into batches of `BATCH_SIZE`. */
export const inBatches = <T>(all: readonly T[]): T[][] =>
  Array.from({ length: Math.ceil(all.length / BATCH_SIZE) }, (_, at) => all.slice(at * BATCH_SIZE, (at + 1) * BATCH_SIZE))
