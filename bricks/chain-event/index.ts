import { amountScales } from '../kit/abi/amount-fields'
import { followChainFinality } from '../kit/watch/follow-chain-finality'
import { chainEventAt } from './definition'
import { withMoreEvents } from './several-events'
import v1 from './v1'

/** Decimals apply only to amounts, not to ticks, ids or timestamps. */
const v2 = { ...chainEventAt(2, amountScales), earlier: [v1] }

export default withMoreEvents(followChainFinality(v2, 'always'))
