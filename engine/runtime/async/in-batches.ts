/** Items per transaction. A batch takes some ten milliseconds, so no other transaction waits long for its row locks. */
const BATCH_SIZE = 25

/** Splits a list into batches. */
export const inBatches = <T>(all: readonly T[], size = BATCH_SIZE): T[][] =>
  Array.from({ length: Math.ceil(all.length / size) }, (_, at) => all.slice(at * size, (at + 1) * size))
