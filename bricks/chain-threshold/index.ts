import { decodeReturn } from '../kit/abi/decode-return'
import { followChainFinality } from '../kit/watch/follow-chain-finality'
import { thresholdAt } from './definition'
import v1 from './v1'

/** Return data that is longer than the function’s signature is refused. */
const v2 = { ...thresholdAt(2, decodeReturn), earlier: [v1] }

export default followChainFinality(v2, 'always')
