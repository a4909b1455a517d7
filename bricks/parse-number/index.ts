import { parseNumberAt } from './definition'
import v1 from './v1'

export default { ...parseNumberAt(2), earlier: [v1] }
