import { decodeAt } from './definition'
import v1 from './v1'

export default { ...decodeAt(2), earlier: [v1] }
