import type { Problem } from '../../../protocol/health/findings/finding'
import { SETTINGS_LOST } from '../../../protocol/health/open-items'
import { destinationSecretName } from '../../../protocol/observe/destination-secret'
import { budgetsOf } from '../../../protocol/settle/budget'
import type { Check } from './check'

/**
 * Says what a recovered deployment still lacks, and removes its open item once that is nothing. Nodes do not know which settings it had, so
 * an owner who wants neither dismisses the item.
 */
export const lostSettingsCheck: Check = {
  name: 'settings',
  title: 'The alert channel and gas budget',
  async plan({ store }, running, scope) {
    const ids = running.map(({ id }) => id)
    const items = new Map((await store.openItemsWithKey(ids, SETTINGS_LOST)).map(({ id, ...item }) => [id, item]))
    const budgets = items.size > 0 ? await store.gasBudgets() : []
    return running.flatMap(({ id, owner, targetChains }) => {
      const item = items.get(id)
      if (!item) return []
      return {
        ids: [id],
        async read(): Promise<Problem[]> {
          const hasChannel = (await store.secrets(owner, [destinationSecretName(), destinationSecretName(id)])).length > 0
          const chain = targetChains.find((one) => budgetsOf(budgets, { chain: one, owner, deployment: id }).length === 0)
          if (!hasChannel || chain !== undefined)
            return [{ ...LOST, chain, runId: item.run, ...(hasChannel ? NO_BUDGET : chain === undefined && NO_CHANNEL) }]
          if (scope !== 'page') await store.withdrawOpenItem(item)
          return []
        },
      }
    })
  },
}

const LOST: Problem = {
  cause: 'settings_lost',
  subject: '(recovery) settings',
  message: 'It was recovered, and its settings are incomplete.',
  headline: 'This recovered deployment has no alert channel and no gas budget.',
  detail: 'Operators’ nodes keep neither channels nor budgets. To do without one, dismiss this open item.',
}
const NO_BUDGET = {
  headline: 'This recovered deployment has no gas budget.',
  harm: 'Its gas spending has no limit.',
  remedy: 'An admin can set one on the chain’s page.',
}
const NO_CHANNEL = { headline: 'This recovered deployment has no alert channel.', harm: 'No alert is sent.', remedy: 'Add a channel.' }
