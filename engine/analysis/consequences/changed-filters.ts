import { isSameJob, listAccounts, type StepAccount } from '../../protocol/settle/safe-grant/jobs'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { dependsOnChangedStep } from '../../workflow/upgrade/compare-inputs'
import { catalogue, changedSettings, changesRole, matchSteps, settingsInRole, stepsBefore, type Versions } from './version'

/** A job’s list in the running version and in the next. */
export type RefilteredList = Record<keyof Versions, StepAccount>

const isFilter = (step: BundleStep): boolean => step.kind === 'transform' && Object.keys(settingsInRole(step, 'selection')).length > 0

/** Returns the pay lists that keep their job, and before which a filter is changed, added or removed. */
export function listRefilteredLists(versions: Versions): RefilteredList[] {
  const running = listAccounts(versions.was, catalogue)
  return listAccounts(versions.now, catalogue).flatMap((now) => {
    const was = running.find((one) => isSameJob(one, now))
    if (!was || now.ids?.field === undefined) return []
    // No dry run can show the ids that an earlier brick version gave, and the warning about lost ids covers every row.
    if (dependsOnChangedStep(versions.was, was.node, versions.now)) return []
    const { pairs, added, removed } = matchSteps(
      stepsBefore(versions.was, was.node).filter(isFilter),
      stepsBefore(versions.now, now.node).filter(isFilter),
    )
    const isChanged = pairs.some(([old, next]) => changedSettings(old, next).some((key) => changesRole(old, next, key, 'selection')))
    return isChanged || added.length + removed.length > 0 ? { was, now } : []
  })
}
