import { Fault } from '../../../bricks/kit'
import type { Failover } from '../../protocol/health/failover'
import type { RestoreRecord, ReviewSection } from '../../protocol/health/restore'
import type { Safeguards } from '../../protocol/health/safeguards'
import { MONITOR_SECRET, type MonitorDeps, pingIfHealthy } from './outside-monitor'

/** The use cases for the outside monitor, whose URL is write-only, and for the review of a restore or a failover. */
export interface SafeguardCases {
  /** `restore` is null unless a restore waits for an admin. */
  viewSafeguards(): Promise<Safeguards & { restore: (RestoreRecord & { review: ReviewSection[] }) | null; failovers: Failover[] }>
  /** Pings a URL and stores it. An unhealthy installation stores it without a ping. @throws {Fault} `monitor_refused`. */
  saveMonitor(url: string): Promise<void>
  /** @throws {Fault} `monitor_refused`. */
  deleteMonitor(): Promise<void>
  confirmRestore(): Promise<void>
  /** Dismisses the failovers that were noticed until that time. */
  dismissFailovers(noticedUntilMs: number): Promise<void>
}

/** Implements `SafeguardCases`. */
export function safeguardCases(deps: MonitorDeps): SafeguardCases {
  const { store, clock, secrets } = deps
  async function refuseIfFixed() {
    if (deps.fixedUrl || (await store.safeguards()).monitor?.source === 'environment')
      throw new Fault('monitor_refused', 'PHAT_MONITOR_URL sets the monitor.', { remedy: 'Change or unset that variable, and restart.' })
  }
  return {
    async viewSafeguards() {
      const last = await store.lastRestore()
      const restore = last && last.state !== 'confirmed' ? { ...last, review: await store.restoreReview() } : null
      return { ...(await store.safeguards()), restore, failovers: await store.failovers() }
    },
    async saveMonitor(url) {
      await refuseIfFixed()
      const { isWithheld, error } = await pingIfHealthy(deps, url)
      if (error && !isWithheld)
        throw new Fault('monitor_refused', error, { remedy: 'Copy the ping or push URL of an active check from your monitor.' })
      const { host } = new URL(url)
      const checkedMs = clock.nowMs()
      await store.putSecret(secrets.seal(url, { ...MONITOR_SECRET, hosts: [host] }), checkedMs)
      await store.saveMonitorStatus({ source: 'setting', host, checkedMs, error, pingedMs: error ? null : checkedMs })
    },
    async deleteMonitor() {
      await refuseIfFixed()
      await store.deleteSecret(MONITOR_SECRET.owner, MONITOR_SECRET.name)
      await store.saveMonitorStatus(null)
    },
    confirmRestore: () => store.confirmRestore(),
    dismissFailovers: (noticedUntilMs) => store.dismissFailovers(noticedUntilMs),
  }
}
