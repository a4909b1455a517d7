import { conditionAt } from './definition'
import v1 from './v1'

export default { ...conditionAt(2), earlier: [v1] }
