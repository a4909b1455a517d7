import { canonicalDecimal, Fault } from '../../../bricks/kit'
import type { GateConfig } from './replay'
import type { StepWithBrick } from './subject'

/** A deviation threshold in percent, as a decimal, and a heartbeat. */
export interface Setting {
  percent: string
  heartbeatMs: number
}

/** The thresholds and heartbeats to combine. What is absent is chosen around the workflow’s own setting. */
export interface Grid {
  percents?: readonly string[] | undefined
  heartbeatsMs?: readonly number[] | undefined
  /** One more setting to try, whether or not it is among the combinations. */
  extra?: Setting | undefined
}

export const MAX_SETTINGS = 200

const PERCENTS = ['0.01', '0.02', '0.05', '0.1', '0.2', '0.3', '0.5', '0.75', '1', '1.5', '2', '3', '5', '10']
const HEARTBEAT_MINUTES = [1, 5, 15, 60, 360, 1_440, 4_320, 10_080, 43_200]
const DEFAULT_SIZE = { percents: 10, heartbeats: 5 }

/** Returns the current threshold and heartbeat of a gate, which is a brick such as Deviation that decides whether a value is written. */
export function settingOf({ step: { config }, brick }: StepWithBrick): Setting {
  return { percent: brick.flow?.deviationPercent?.(config) ?? '0', heartbeatMs: brick.flow?.heartbeat?.(config).everyMs ?? 0 }
}

/** Returns the config fields that give a gate a setting. */
export function configOf({ step, brick }: StepWithBrick, { percent, heartbeatMs }: Setting): GateConfig {
  return { [brick.flow?.gate?.deviationPath ?? '']: percent, [brick.flow?.heartbeat?.(step.config).path ?? '']: heartbeatMs }
}

/**
 * Lists the settings to try, by heartbeat and then by threshold. The gate’s own setting is always among them. By default, a heartbeat is
 * longer than the time between two runs, since every run writes otherwise, and not longer than the period.
 * @throws {Fault} `backtest_too_large`, `bad_config`.
 */
export function settingsOf(gate: StepWithBrick, grid: Grid, { runMs, periodMs }: { runMs: number; periodMs: number }): Setting[] {
  const current = settingOf(gate)
  const useful = HEARTBEAT_MINUTES.map((minutes) => minutes * 60_000).filter((ms) => ms > runMs && ms <= periodMs)
  const percents = [...new Set(grid.percents?.map(canonicalDecimal) ?? nearest(PERCENTS, current.percent, DEFAULT_SIZE.percents))]
  const heartbeatsMs = [...new Set(grid.heartbeatsMs ?? nearest(useful, current.heartbeatMs, DEFAULT_SIZE.heartbeats))]
  if (percents.length * heartbeatsMs.length > MAX_SETTINGS)
    throw new Fault(
      'backtest_too_large',
      `The grid has ${percents.length * heartbeatsMs.length} settings, and the limit is ${MAX_SETTINGS}.`,
      {
        remedy: 'List fewer thresholds or heartbeats.',
      },
    )
  const settings = heartbeatsMs.flatMap((heartbeatMs) => percents.map((percent) => ({ percent, heartbeatMs })))
  function include(wanted: Setting) {
    if (!settings.some((setting) => isSameSetting(setting, wanted))) settings.push(wanted)
  }
  if (grid.extra) include(grid.extra)
  for (const setting of settings) {
    const issue = gate.brick.config.safeParse({ ...gate.step.config, ...configOf(gate, setting) }).error?.issues[0]
    if (issue)
      throw new Fault('bad_config', `${gate.brick.title} does not accept this ${issue.path.join('.')}: ${issue.message}`, {
        remedy: 'Remove that value from the grid.',
      })
  }
  include(current)
  return settings.sort((a, b) => a.heartbeatMs - b.heartbeatMs || Number(a.percent) - Number(b.percent))
}

export const isSameSetting = (a: Setting | null, b: Setting | null): boolean =>
  Number(a?.percent ?? 0) === Number(b?.percent ?? 0) && a?.heartbeatMs === b?.heartbeatMs

/** Returns `current` and the presets that are nearest to it by ratio, `count` in all. */
function nearest<Step extends string | number>(presets: readonly Step[], current: Step, count: number): Step[] {
  const distance = (step: Step) => Math.abs(Math.log(Number(step) / (Number(current) || Number(presets[0]))))
  const others = presets.filter((step) => Number(step) !== Number(current)).sort((a, b) => distance(a) - distance(b))
  return [current, ...others.slice(0, count - 1)]
}
