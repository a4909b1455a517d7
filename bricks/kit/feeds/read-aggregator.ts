import { Fault, writeDecimal } from '..'
import { aggregatorAbi, latestRound, scaleSchema } from './aggregator'
import { checkAnswerLimits } from './answer-limits'
import type { FeedReadConfig } from './config'
import { checkFeedName } from './feed-name'
import { isRevert } from './optional-call'
import { type CallContext, callView, feedIncompleteFault, type Reading } from './reading'

/** Reads an aggregator’s latest answer, and checks its name and limits. @throws {Fault} `feed_incomplete`, `feed_other_pair`, `feed_at_limit`. */
export async function readAggregator(callContext: CallContext, config: FeedReadConfig, explain: (note: string) => void): Promise<Reading> {
  const nameRevert = (signature: string) => (error: unknown) => {
    if (!isRevert(error)) throw error
    throw new Fault(error.code, `${signature} of ${config.contract} reverted. ${error.message}`, {
      remedy: 'Check that the contract is a price feed on this chain, and that “Feed type” matches it.',
      cause: error,
    })
  }
  const [{ roundId, answer, updatedAt, answeredInRound }, decimals, note] = await Promise.all([
    latestRound(callContext, config.contract).catch(nameRevert('latestRoundData()')),
    callView(callContext, config.contract, aggregatorAbi, 'decimals').catch(nameRevert('decimals()')),
    config.checkDescription && config.gives === 'price' ? checkFeedName(callContext) : undefined,
  ])
  if (updatedAt === 0n) throw feedIncompleteFault('The feed has no update time: it was never updated, or it does not report one.')
  // Feeds without rounds leave answeredInRound at 0.
  if (answeredInRound !== 0n && answeredInRound < roundId)
    throw feedIncompleteFault(`Round ${roundId} still has the answer of round ${answeredInRound}.`)
  if (config.gives === 'price' && answer <= 0n) throw feedIncompleteFault(`${answer} is not a price.`)
  const scale = scaleSchema.safeParse(decimals).data
  if (scale === undefined) throw feedIncompleteFault(`The feed reports ${String(decimals)} decimals, which is more than any number has.`)
  if (config.checkLimits) await checkAnswerLimits(callContext, answer, scale, config.limitMargin)
  if (note !== undefined) explain(note)
  return { amount: writeDecimal({ coefficient: answer, scale }), updatedAtMs: Number(updatedAt) * 1000, round: roundId.toString() }
}
