import type { RunView, StageId, StageView } from '@/engine/core'

/** How far a step of the picture has come, and how long it took once it is over. */
export interface Progress {
  state: StageView['state']
  tookMs?: number
}

/** Sums up the stages that one step shows. The step has failed if any of them has, and is done only when none is left. */
export function progressOf(view: Pick<RunView, 'stages'>, ids: readonly StageId[]): Progress {
  const stages = view.stages.filter(({ id }) => ids.includes(id))
  const has = (wanted: StageView['state']) => stages.some(({ state }) => state === wanted)
  const ended = stages.flatMap((stage) => ('endedMs' in stage ? stage : []))
  const tookMs = Math.max(...ended.map(({ endedMs }) => endedMs)) - Math.min(...ended.map(({ startedMs }) => startedMs))
  if (has('failed')) return { state: 'failed', tookMs }
  if (has('running')) return { state: 'running' }
  if (has('done')) return has('waiting') ? { state: 'running' } : { state: 'done', tookMs }
  return { state: has('spared') ? 'spared' : 'waiting' }
}
