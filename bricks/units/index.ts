import { unitsAt } from './definition'
import v1 from './v1'

export default { ...unitsAt(2), earlier: [v1] }
