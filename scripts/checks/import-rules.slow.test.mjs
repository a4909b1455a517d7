import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { findFaults } from './import-rules.mjs'

let root

beforeEach(() => {
  root = realpathSync(mkdtempSync(path.join(os.tmpdir(), 'phat-rules-')))
  cpSync(path.resolve(import.meta.dirname, '../../tsconfig.json'), path.join(root, 'tsconfig.json'))
})

afterEach(() => rmSync(root, { recursive: true }))

function put(files) {
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(root, file)), { recursive: true })
    writeFileSync(path.join(root, file), text)
  }
}

test('each forbidden import is reported', () => {
  put({
    'bricks/kit/index.ts': 'export const kit = 1',
    'bricks/one/index.ts': `import '../two'; import 'node:fs'; import '../kit'`,
    'bricks/two/index.ts': 'export const two = 2',
    'engine/workflow/graph/index.ts': `import '../compile'; import 'node:os'; import '../../adapters/left'`,
    'engine/workflow/compile/index.ts': 'export const compile = 1',
    'engine/adapters/left/index.ts': `import '../right'`,
    'engine/adapters/right/index.ts': 'export const right = 1',
    'engine/protocol/agree/a.ts': `import './b'`,
    'engine/protocol/agree/b.ts': `import './a'`,
    'app/_server/deep.ts': `import '@/engine/workflow/compile'`,
    'app/_ui/button.ts': `import '../_server/deep'`,
    'app/_features/runs/page.ts': `import '../../_schemas'; import type { Run } from '../../_schemas/runs'`,
    'app/_schemas/index.ts': 'export const run = 1',
    'app/_schemas/runs.ts': 'export type Run = 1',
    'engine/runtime/run.ts': `import '../../prisma/client/client'`,
    'prisma/client/client.ts': 'export const client = 1',
    'engine/simulator/market.ts': 'export type Market = 1',
    'engine/adapters/http/create-http.ts': `import '../../simulator/market'`,
    'engine/adapters/http/rate-limit.ts': `import '../../simulator/market'`,
    'engine/protocol/offences/proof.ts': `import type { Market } from '../../simulator/market'`,
    'engine/protocol/offences/proof.test.ts': `import '../../simulator/market'`,
  })
  expect(findFaults(root, ['bricks', 'engine', 'app'], 1).sort()).toEqual(
    [
      'brick-imports-only-kit: bricks/one/index.ts → bricks/two/index.ts',
      'brick-imports-only-kit: bricks/one/index.ts → fs',
      'graph-imports-no-later-stage: engine/workflow/graph/index.ts → engine/workflow/compile/index.ts',
      'stage-without-node: engine/workflow/graph/index.ts → os',
      'stage-is-pure: engine/workflow/graph/index.ts → engine/adapters/left/index.ts',
      'adapters-apart: engine/adapters/left/index.ts → engine/adapters/right/index.ts',
      'no-cycle: engine/protocol/agree/a.ts → engine/protocol/agree/b.ts → engine/protocol/agree/a.ts',
      'app-uses-entry-points: app/_server/deep.ts → engine/workflow/compile/index.ts',
      'browser-without-server: app/_ui/button.ts → app/_server/deep.ts',
      'ui-knows-no-product: app/_ui/button.ts → app/_server/deep.ts',
      'schemas-from-index: app/_features/runs/page.ts → app/_schemas/runs.ts',
      'schemas-at-the-server: app/_features/runs/page.ts → app/_schemas/index.ts',
      'prisma-client-in-stores: engine/runtime/run.ts → prisma/client/client.ts',
      'simulator-for-listed-users: engine/adapters/http/rate-limit.ts → engine/simulator/market.ts',
      'simulator-for-listed-users: engine/protocol/offences/proof.ts → engine/simulator/market.ts',
    ].sort(),
  )
})

test('the runtime and other adapters import only the types of the store', () => {
  put({
    'engine/adapters/prisma/store.ts': 'export type Store = 1; export const createStore = 1',
    'engine/adapters/left/index.ts': `import type { Store } from '../prisma/store'`,
    'engine/runtime/types.ts': `import type { Store } from '../adapters/prisma/store'`,
    'engine/runtime/values.ts': `import { createStore } from '../adapters/prisma/store'; import '../adapters/left'`,
  })
  expect(findFaults(root, ['engine'], 1).sort()).toEqual([
    'runtime-without-adapters: engine/runtime/values.ts → engine/adapters/left/index.ts',
    'store-as-types: engine/runtime/values.ts → engine/adapters/prisma/store.ts',
  ])
})

test('the rules apply to a new folder without being changed', () => {
  put({
    'app/_server/deep.ts': 'export const deep = 1',
    'app/_brand-new/button.ts': `import '../_server/deep'; import 'node:fs'`,
    'app/(pages)/new/part.tsx': `import '../../_server/deep'`,
    'app/(pages)/new/page.tsx': `import '../../_server/deep'`,
    'app/(pages)/new/route.ts': `import '../../_server/deep'`,
    'engine/adapters/left/index.ts': 'export const left = 1',
    'engine/protocol/record/index.ts': `import '../../analysis/dry-run'`,
    'engine/analysis/dry-run/index.ts': `import '../../adapters/left'`,
    'engine/brand-new/index.ts': `import '../protocol/record'`,
  })
  expect(findFaults(root, ['engine', 'app'], 1).sort()).toEqual([
    'browser-without-node: app/_brand-new/button.ts → fs',
    'browser-without-server: app/(pages)/new/part.tsx → app/_server/deep.ts',
    'browser-without-server: app/_brand-new/button.ts → app/_server/deep.ts',
    'record-imports-no-later-stage: engine/protocol/record/index.ts → engine/analysis/dry-run/index.ts',
    'server-through-loader: app/(pages)/new/page.tsx → app/_server/deep.ts',
    'server-through-loader: app/(pages)/new/route.ts → app/_server/deep.ts',
    'stage-in-order: engine/brand-new/index.ts → engine/protocol/record/index.ts',
    'stage-is-pure: engine/analysis/dry-run/index.ts → engine/adapters/left/index.ts',
  ])
})

test('folders that import each other in a cycle are reported, although no file is in a cycle; tests may import anything', () => {
  put({
    'engine/runtime/runs/load.ts': 'export const load = 1',
    'engine/runtime/runs/finish.ts': `import '../relayer/fee'`,
    'engine/runtime/relayer/fee.ts': 'export const fee = 1',
    'engine/runtime/relayer/relay.ts': `import '../scheduler/tick'`,
    'engine/runtime/scheduler/tick.ts': `import '../runs/load'`,
    'app/_editor/top.ts': `import '../_features/runs/badge'`,
    'app/_features/runs/badge.ts': 'export const badge = 1',
    'app/_features/runs/list.ts': `import '../team/access'`,
    'app/_features/team/access.ts': `import '../../_editor/save'`,
    'app/_editor/save.ts': 'export const save = 1',
    'app/_server/http/body.ts': 'export const body = 1',
    'app/_server/http/body.test.ts': `import '../routing/handle'`,
    'app/_server/routing/handle.ts': `import '../http/body'`,
  })
  expect(findFaults(root, ['engine', 'app'], 1)).toEqual([
    'no-folder-cycle in engine/runtime: relayer/relay.ts → scheduler/tick.ts, scheduler/tick.ts → runs/load.ts, runs/finish.ts → relayer/fee.ts',
    'no-folder-cycle in app: _editor/top.ts → _features/runs/badge.ts, _features/runs/list.ts → _features/team/access.ts, _features/team/access.ts → _editor/save.ts',
  ])
})

test('the check fails if it saw too few modules', () => {
  put({ 'engine/workflow/graph/index.ts': 'export const graph = 1' })
  expect(findFaults(root, ['engine'], 2)).toEqual(['Only 1 modules were seen, fewer than 2: the rules were not really checked.'])
})
