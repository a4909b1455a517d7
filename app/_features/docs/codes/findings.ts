import { CAUSES, type Cause } from '@/engine/core'
import type { CodeGroup } from './entry'

const entryOf = (name: Cause, title: string, cause: string) => ({ [name]: { title, cause, remedy: CAUSES[name].remedy } })

/** The codes of alerts that no other group explains. */
export const findingCodes: CodeGroup = {
  id: 'alerts',
  title: 'Alerts',
  text: 'An alert about failed runs has the error code of the last run. These codes belong to other problems of a deployment.',
  codes: {
    ...entryOf(
      'bricks_held',
      'The deployment is held',
      'After an upgrade, one of its bricks could repeat or change a call, or needs more than was signed.',
    ),
    ...entryOf(
      'bricks_changed',
      'A brick was corrected',
      'After an upgrade, one of its bricks can give another value than the signed version.',
    ),
    ...entryOf('workflow_outdated', 'The workflow fails a new check', 'This release would refuse to deploy the workflow as it was signed.'),
    ...entryOf('chain_removed', 'A chain was removed', 'The deployment writes to a chain that this installation no longer has.'),
    ...entryOf('trigger_missing', 'The trigger is missing', 'This installation lacks the version of the deployment’s trigger brick.'),
    ...entryOf('group_moved', 'The feed group was moved', 'The group has another writer, so it rejects this deployment’s values.'),
    ...entryOf('runs_failing', 'Runs do not succeed', 'The last runs ended as Failed, Refused or Partly settled.'),
    ...entryOf('messages_throttled', 'Messages exceed a rate limit', 'A valid webhook message was rejected in the last two minutes.'),
    ...entryOf('operators_offline', 'Too few operators are online', 'The connected nodes do not make a quorum, so no run can succeed.'),
    ...entryOf('operator_outdated', 'An operator’s node is too old', 'An installation serves nodes of its own and the previous release.'),
    ...entryOf('safe_allowance_differs', 'The allowance differs', 'The Safe has granted another allowance than the workflow sets.'),
    ...entryOf('database_failover', 'The database failed over', 'A standby was promoted, and may lack the primary’s last commits.'),
    ...entryOf('check_failed', 'A health check failed', 'The check threw an error or timed out, so a fault could go unnoticed.'),
  },
}
