import { encodeFunctionData, type Hex } from 'viem'
import type { RunRecord } from '../../../interfaces'
import { encodeRedeliver, encodeSettle } from '../../../protocol/settle/encode'
import { drawnRun } from '../../member/drive.fixture'
import { outcomeOf } from '../../runs/outcome'
import { payrollAbi } from '../payroll.fixture'
import type { ModelChain } from './chain.fixture'
import type { ModelEngine } from './engine.fixture'

/** One deployment, and the payroll that can be locked. A feed has none. */
export interface Target {
  deployment: Hex
  payroll: Hex | undefined
}

/** What the outsider, or the payroll’s own admin, does next. */
export interface OutsiderMove {
  kind: 'none' | 'lock' | 'unlock' | 'settle' | 'redeliver' | 'settleWhileLocked'
  /** Which signed report the outsider uses, counted from the newest. */
  report: number
  isBeforeRelayer: boolean
}

/** The calls that anyone can make with a signed report. */
export interface PublicCalls {
  run: Hex
  anchor: Hex
  settle: Hex
  redeliver: Hex
}

export type Outsider = ReturnType<typeof createOutsider>

/** Creates an outsider who gets every report as soon as it is signed, and keeps it through a restore. */
export function createOutsider(engine: ModelEngine, chain: ModelChain) {
  const { store } = engine
  const collected = new Map<Hex, Map<string, PublicCalls[]>>()

  async function publicCalls({ id, prepared }: RunRecord): Promise<PublicCalls[]> {
    const signed = await store.attestations(id)
    if (!prepared || !signed.some(({ slot }) => slot === 0)) return []
    const { reports } = await outcomeOf(engine.deps(), await drawnRun(engine.deps(), id))
    const signers = prepared.committee.members.map(({ address }) => address)
    return reports.map((report) => {
      const signatures = signed.filter(({ slot }) => slot === report.slot).map(({ worker, signature }) => ({ signer: worker, signature }))
      return {
        run: id,
        anchor: report.anchor,
        settle: encodeSettle({ ...report, signers, signatures }),
        redeliver: encodeRedeliver(report),
      }
    })
  }

  /** Returns a deployment’s signed reports, newest first. */
  async function collect({ deployment }: Pick<Target, 'deployment'>): Promise<PublicCalls[]> {
    const known = collected.get(deployment) ?? new Map<string, PublicCalls[]>()
    collected.set(deployment, known)
    for (const run of (await store.runs({ deployment, limit: 1_000 })).toReversed()) {
      // A run can be signed a second time after a restore.
      const key = `${run.id}/${engine.deps().gaps?.at(-1)?.toMs}`
      if (run.prepared && run.status !== 'refused' && !known.get(key)?.length) known.set(key, await publicCalls(run))
    }
    return [...known.values()].flat().reverse()
  }

  const setLocked = async ({ payroll }: Target, isLocked: boolean, isFirst = true) =>
    payroll && chain.send(payroll, encodeFunctionData({ abi: payrollAbi, functionName: 'setLocked', args: [isLocked] }), isFirst)

  return {
    collect,
    setLocked,
    async play(target: Target, { kind, report, isBeforeRelayer }: OutsiderMove) {
      if (kind === 'none') return
      if (kind === 'lock' || kind === 'unlock') return setLocked(target, kind === 'lock', isBeforeRelayer)
      const reports = await collect(target)
      const calls = reports[report % reports.length]
      if (!calls) return
      const { anchor, settle, redeliver } = calls
      if (kind !== 'settleWhileLocked' || !target.payroll)
        return chain.send(anchor, kind === 'redeliver' ? redeliver : settle, isBeforeRelayer)
      const data = encodeFunctionData({ abi: payrollAbi, functionName: 'callWhileLocked', args: [anchor, settle] })
      return chain.send(target.payroll, data, isBeforeRelayer)
    },
    /** Submits and redelivers every report of a deployment, or only those of `runs`. */
    async submitAll(target: Target, runs?: ReadonlySet<Hex>) {
      for (const { run, anchor, settle, redeliver } of await collect(target))
        for (const data of !runs || runs.has(run) ? [settle, redeliver] : []) await chain.send(anchor, data, true)
    },
  }
}
