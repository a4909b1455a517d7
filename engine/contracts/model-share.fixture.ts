/** Whether tests play all their sequences and variants, as in `npm run test:all`. */
export const IS_FULL_RUN = process.env.PHAT_TEST_FULL === '1'

const SHARE = IS_FULL_RUN ? 1 : 1 / 6

/** How many of a model’s sequences this run plays. A share is always the first sequences of the seed. */
export const shareOf = (sequences: number): number => Math.ceil(sequences * SHARE)

/** Scales the minimum count of a situation to this run. Counts of few sequences vary more, so a share needs only half of its part. */
export const minCountOf = (fullMin: number): number => (IS_FULL_RUN ? fullMin : Math.floor((fullMin * SHARE) / 2))
