import { Fault } from '../../../../bricks/kit'
import type { TermsAct } from '../act'

const unfitFault = (message: string, remedy: string): Fault => new Fault('act_unfit', message, { remedy })

/** Refuses terms whose approvers the owner’s key could get around. @throws {Fault} `act_unfit`. */
export function checkApprovers(act: TermsAct): void {
  const { approvers, chains = {} } = act.terms
  const formerOwner = act.action === 'upgrade' ? act.keyChange?.formerOwner : undefined
  if (formerOwner === act.owner) throw unfitFault('The new owner is the former one.', 'Sign with another key.')
  if (!approvers) return
  const { threshold, keys } = approvers
  if (threshold > keys.length)
    throw unfitFault(`The terms need ${threshold} approvals, but name ${keys.length} approvers.`, 'Add approvers, or lower the number.')
  const isOwner = (key: string) => key === act.owner || key === formerOwner
  if (keys.some(isOwner))
    throw unfitFault('The owner’s key is among the approvers, so its thief would have an approval too.', 'Approve with another key.')
  const [chain] = Object.entries(chains).find(([, { controller }]) => isOwner(controller)) ?? []
  if (chain)
    throw unfitFault(
      `The owner is the controller on ${chain}, so its key could take the feeds over without the approvers.`,
      'Name another controller, such as a multisig of the approvers.',
    )
}
