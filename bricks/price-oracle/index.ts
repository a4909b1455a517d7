import { definePriceOracle } from './definition'
import v1 from './v1'
import v2 from './v2'
import { v3, v4 } from './v3'

export default { ...definePriceOracle(5), refusesExamples: true as const, asReleased: undefined, earlier: [v1, v2, v3, v4] }
