import type { Consumer, SettlementPoint } from '@/engine/core'
import type { OfferedChain } from '../chain-terms'
import { draftOfConsumer } from '../consumer/consumer-draft'
import { chainsFor, type DeployForm } from '../deploy-form'

/** What the link or button that opened the sheet has chosen already. */
export interface FormPreset {
  chains: readonly string[]
  hasOperators: boolean
  consumer?: Consumer | undefined
}

/** Points each write at those of the preset chains that it can use. A contract’s address is never copied to another chain. */
export function presetForm(
  form: DeployForm,
  preset: FormPreset,
  settlements: readonly SettlementPoint[],
  offered: readonly OfferedChain[],
): DeployForm {
  const targets = { ...form.targets }
  for (const point of settlements.filter(({ answer, call, account }) => !answer && !call && !account)) {
    const drafts = chainsFor(point, offered)
      .filter(({ id }) => preset.chains.includes(id))
      .flatMap(({ id }) => {
        const kept = form.targets[point.node]?.filter(({ chain }) => chain === id) ?? []
        return kept.length > 0 ? kept : { chain: id, contract: point.feed ? 'feed' : '' }
      })
    if (drafts.length > 0) targets[point.node] = drafts
  }
  return {
    ...form,
    targets,
    consumer: preset.consumer && draftOfConsumer(preset.consumer),
    runBy: preset.hasOperators ? 'operators' : form.runBy,
  }
}
