import type { Diagnostic } from '@/engine/core'
import { loadCode } from '../../_ui/load-code'
import { problemTexts } from '../texts/problems'
import type { Compiled, compileGraph, keepGuardsLast, migrateGraph, plumb, presets, withoutTestedRanges } from './compiled'

let loaded: typeof import('./compiled') | undefined

/** Returns the compiler, if it has loaded. An empty canvas does not need it, so it loads together with the first brick definitions. */
export const loadedCompiler = (): typeof compileGraph | undefined => loaded?.compileGraph

/** Returns the search presets, if they have loaded. They read the brick definitions, so they load with the compiler. */
export const loadedPresets = (): typeof presets | undefined => loaded?.presets

/** Returns the editor’s plumbing, which loads with the compiler. */
export const loadedPlumbing = (): typeof plumb | undefined => loaded?.plumb

/** Returns the edit that drops proposed ranges before a Condition, if it has loaded. */
export const loadedRangeRule = (): typeof withoutTestedRanges | undefined => loaded?.withoutTestedRanges

/** Returns the rule that keeps Only once behind a call’s conditions, if it has loaded. */
export const loadedGuardRule = (): typeof keepGuardsLast | undefined => loaded?.keepGuardsLast

/** Returns the migration of earlier brick versions, which loads with the compiler. */
export const loadedMigration = (): typeof migrateGraph | undefined => loaded?.migrateGraph

export async function loadCompiler(): Promise<void> {
  loaded ??= await loadCode(() => import('./compiled'))
}

const NO_SETTLE: Diagnostic = {
  severity: 'warning',
  code: 'no_settle',
  message: 'This workflow writes nothing to a chain and sends no message. Add a Feed write, a Contract write or a Notify before deploying.',
}

const NO_TRIGGER: Diagnostic = {
  severity: 'error',
  code: 'no_trigger',
  message: 'This workflow has no trigger. Add one, such as Manual or Cron.',
  fix: { kind: 'add-node', title: 'Add a Manual trigger', brick: 'manual' },
}

/** The compiler’s result for an empty graph. A test keeps the two equal. */
export const EMPTY_COMPILED: Compiled = {
  result: { ok: false, diagnostics: [NO_SETTLE, NO_TRIGGER], nodes: {} },
  views: {},
  answers: new Map(),
  problems: [
    { ...NO_TRIGGER, kind: 'unfinished', message: problemTexts.addTrigger },
    { ...NO_SETTLE, kind: 'unfinished', message: problemTexts.addOutput },
  ],
  worst: new Map(),
}
