import { eventTimeMs } from '../kit/time/event-time'
import { compareLikeWithLike } from './baselines'
import { deviationAt } from './definition'
import v1 from './v1'
import v2 from './v2'

export default { ...deviationAt(3, { clock: eventTimeMs, compareFeeds: compareLikeWithLike, looksAhead: true }), earlier: [v1, v2] }
