/**
 * A run is deleted no sooner than this many days after it ends. Its journal rows go with it, so members must by then refuse it by its age,
 * which they do after 8 days at the latest.
 */
export const MIN_DELETE_DAYS = 10
