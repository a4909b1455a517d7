import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'

/** Returns the last backup’s time, the monitor’s state, and the restore and the failovers that wait for an admin. */
export const getSafeguards = (): Reply<'getSafeguards'> => installation().viewSafeguards()

/** @throws {Fault} `monitor_refused`. */
export const saveMonitor = ({ body }: Call<'saveMonitor'>): Reply<'saveMonitor'> => installation().saveMonitor(body.url).then(getSafeguards)

/** @throws {Fault} `monitor_refused`. */
export const deleteMonitor = (): Reply<'deleteMonitor'> => installation().deleteMonitor().then(getSafeguards)

/** Confirms the last restore. Repeating it changes nothing. */
export const confirmRestore = (): Reply<'confirmRestore'> => installation().confirmRestore().then(getSafeguards)

/** Dismisses the failovers that the admin has seen. Repeating it changes nothing. */
export const dismissFailovers = ({ body }: Call<'dismissFailovers'>): Reply<'dismissFailovers'> =>
  installation().dismissFailovers(body.noticedUntilMs).then(getSafeguards)
