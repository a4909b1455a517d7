import { priceMoveAt } from './definition'
import v1 from './v1'

export default { ...priceMoveAt(2), earlier: [v1] }
