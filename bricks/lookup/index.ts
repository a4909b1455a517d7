import { lookupAt } from './definition'
import v1 from './v1'

export default { ...lookupAt(2), earlier: [v1] }
