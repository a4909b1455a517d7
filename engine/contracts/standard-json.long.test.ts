import { expect, test } from 'vitest'
import * as z from 'zod'
import { compileStandardJson, readSource } from './compile'
import { findStaleFiles } from './generate'
import { RELEASED_UNITS } from './units'

const inputSchema = z.looseObject({ settings: z.looseObject({}) })
const outputs = ['abi', 'evm.bytecode.object', 'evm.deployedBytecode']

// An explorer replaces the output selection with its own, which also covers sources that a unit only imports.
test.each(RELEASED_UNITS)('the standard JSON input of $name reproduces the bytecode of each of its contracts', ({ name }) => {
  const input = inputSchema.parse(JSON.parse(readSource(`standard-json/${name}.json`)))
  const selectingAll = { ...input, settings: { ...input.settings, outputSelection: { '*': { '*': outputs } } } }
  const deployable = compileStandardJson(JSON.stringify(selectingAll)).filter(({ abi, bytecode }) => {
    return bytecode !== '0x' && abi.some(({ type }) => type === 'function')
  })
  expect(deployable).not.toEqual([])
  for (const artifact of deployable) expect(artifact).toEqual(JSON.parse(readSource(`artifacts/${artifact.contract}.json`)))
})

// `npm test` relies on compiled.sha256 instead of compiling.
test('every generated file is what the sources compile to', () => {
  expect(findStaleFiles()).toEqual([])
})
