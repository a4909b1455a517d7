import { dedupeAt } from './definition'
import v1 from './v1'

export default { ...dedupeAt(2), earlier: [v1] }
