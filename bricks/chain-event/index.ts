import { amountScales } from '../kit/abi/amount-fields'
import { chainEventAt } from './definition'
import v1 from './v1'

/** Decimals apply only to amounts, not to ticks, ids or timestamps. */
export default { ...chainEventAt(2, amountScales), earlier: [v1] }
