import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { bricks as catalogue } from '../../bricks'
import * as client from './client'
import { exportedNames } from './exported-names.fixture'
import * as sdk from './index'

// Every name here is released. Add to these lists with care, and never remove from them.
const words = (text: string) => text.split(/\s+/).sort()

const exportsOf = (file: string) => exportedNames(readFileSync(path.join(import.meta.dirname, file), 'utf8'))

test('phat-bricks exports exactly these values and types', () => {
  const values =
    'anyBrick bricks compile confirmAddress confirmList confirmSource customBrick dryRun stress toTypeScript verify workflow actMessage approvalMessage upgradeFieldsOf'
  const types = `Brick CompileResult Diagnostic DryRunOptions DryRunResult DryRunState Graph Input Json Kind Output Parameter Recording
    Reply RunOptions StressResult Target VerifyResult Workflow WorkflowSource ConfirmOptions ConfirmResult Confirmed SourceChoices
    ConfirmListOptions ConfirmListResult ListChoices AddressChoices ConfirmAddressOptions ConfirmAddressResult`
  expect(Object.keys(sdk).sort()).toEqual(words(values))
  expect(exportsOf('index.ts')).toEqual(words(`${values} ${types}`))
  expect(Object.keys(sdk.workflow('')).sort()).toEqual(words('add addParameter setTargets toJSON'))
})

test('phat-bricks/client exports exactly these values and types', () => {
  const values = 'ApiError createClient'
  expect(Object.keys(client).sort()).toEqual(words(values))
  expect(exportsOf('client/index.ts')).toEqual(words(`${values} CallOptions Client ClientOptions InputOf ReplyOf`))
})

test('bricks has every version of every brick', () => {
  const refs = (list: { id: string; version: number }[]) => list.map(({ id, version }) => `${id}@${version}`).sort()
  const made = Object.values(sdk.bricks).flatMap((versions) => Object.values(versions).map((make) => make()))
  expect(refs(made)).toEqual(
    refs(catalogue.flatMap((brick) => Array.from({ length: brick.version }, (_, at) => ({ id: brick.id, version: at + 1 })))),
  )
})
