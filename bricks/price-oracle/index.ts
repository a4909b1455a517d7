import { definePriceOracle } from './definition'
import v1 from './v1'
import v2 from './v2'
import { v3, v4 } from './v3'
import v5 from './v5'

export default { ...definePriceOracle(6), refusesExamples: true as const, asReleased: undefined, earlier: [v1, v2, v3, v4, v5] }
