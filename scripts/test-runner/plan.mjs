import { FAST_CHECKS, SLOW_CHECKS, TYPES } from '../checks/list.mjs'
import { checkPhase, playwrightPhase, preparationPhase, vitestPhase } from './phases.mjs'

export const SUITES = ['fast', 'checks', 'slow', 'system', 'model', 'journeys', 'heavy']

const BUILD = 'scripts/build/build.mjs'
const TEMPORAL_TYPES = { name: 'Temporal types', args: ['node_modules/typescript-native/bin/tsc', '--project', 'packaging/temporal'] }

/**
 * Arranges suites for `runPhases`: stages run in order, the lanes of a stage concurrently, and the phases of a lane in order.
 * @param {string[]} suites @param {{ vitest: string[], playwright: string[] }} args further arguments of the two runners
 * @returns {import('./phases.mjs').Phase[][][]}
 */
export function planStages(suites, args) {
  /** @template T @param {string[]} names @param {() => T[]} items @returns {T[]} the items if one of these suites runs */
  const ifSelected = (names, items) => (names.some((name) => suites.includes(name)) ? items() : [])

  const fast = ifSelected(['fast'], () => [
    // The type check reads .next/types, which the build rewrites, so they share a lane.
    [
      checkPhase(TYPES),
      preparationPhase({ name: 'build', args: [BUILD, '--app-only'] }),
      playwrightPhase('tour', ['tour'], args.playwright),
    ],
    [vitestPhase('unit, integration', ['unit', 'integration'], 2, args.vitest)],
    FAST_CHECKS.map(checkPhase),
  ])
  const prerequisites = ['scripts/test-prerequisites.mjs', ...ifSelected(['heavy'], () => ['--heavy'])]
  const preparation = ifSelected(['system', 'journeys', 'heavy'], () => [
    [preparationPhase({ name: 'test tools', args: prerequisites })],
    [preparationPhase({ name: 'package build', args: [BUILD] })],
  ])
  // These tests spend half of their time waiting, so it takes four workers to keep two cores busy. A fifth makes the run slower.
  const kinds = ['slow', 'system', 'model'].filter((kind) => suites.includes(kind))
  const slower = ifSelected(kinds, () => [
    [vitestPhase(kinds.join(', '), kinds, 4, args.vitest)],
    ifSelected(['system'], () => [checkPhase(TEMPORAL_TYPES)]),
  ])
  // The journeys run last, without Vitest. Linux shares the CPU equally between sessions, and each browser is a session of its own, so on two
  // cores they slow Vitest down tenfold, until its tests time out.
  const journeys = [
    ifSelected(['journeys'], () => [playwrightPhase('journeys', ['system', 'journeys'], args.playwright)]),
    // These checks use the core that is idle while Playwright starts its instance.
    ifSelected(['checks'], () => SLOW_CHECKS.map(checkPhase)),
  ]
  // These tests keep the CPU busy, and with a fourth worker their requests time out.
  const heavy = ifSelected(['heavy'], () => [
    [vitestPhase('heavy tests', ['heavy'], 3, args.vitest), playwrightPhase('heavy journeys', ['heavy'], args.playwright)],
  ])
  const withTools = [slower, journeys, heavy].map((lanes) => lanes.map((lane) => lane.map((phase) => ({ ...phase, usesTools: true }))))
  return [fast, preparation, ...withTools]
}
