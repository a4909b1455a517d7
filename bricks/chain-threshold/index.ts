import { decodeReturn } from '../kit/abi/decode-return'
import { thresholdAt } from './definition'
import v1 from './v1'

/** Return data that is longer than the function’s signature is refused. */
export default { ...thresholdAt(2, decodeReturn), earlier: [v1] }
