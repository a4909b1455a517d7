import { expect, test } from 'vitest'
import { checkEnclaves } from '../enclave/enclave-options'
import { readTermsOverrides } from './options'
import { readSealRequest } from './seal-secrets'

const operator = [`Ada=0x${'11'.repeat(20)}`]
const stated = readTermsOverrides({ operator, approver: ['none'] })
const read = (seal: string[], env = {}, choices = stated) => readSealRequest({ seal, 'dry-run': false }, choices, env)

test('--seal never inherits operators or approvers, and never takes or repeats a value', () => {
  expect(() => read(['KEY'], {}, readTermsOverrides({}))).toThrow('needs one --operator for each operator')
  for (const approvers of [{}, { approver: [`0x${'22'.repeat(20)}`] }])
    expect(() => read(['KEY'], {}, readTermsOverrides({ operator, ...approvers }))).toThrow('needs --approver none, or every --approver')
  expect(() => read(['KEY=hunter2hunter2'])).toThrow(/^--seal takes only a secret’s name(?!.*hunter2)/)
})

test('--seal in an upgrade needs --enclave, although the installation presents no policy', async () => {
  const check = (choices: object, isUpgrade: boolean) => checkEnclaves({}, {}, { choices, seal: {} }, isUpgrade)
  await expect(check({}, true)).rejects.toThrow('--seal needs --enclave FILE or --enclave off')
  expect([await check({ enclave: 'off' }, true), await check({}, false)]).toEqual([undefined, undefined])
})

test('a value must be one that a node can mask', async () => {
  expect(await read(['KEY'], { PHAT_SECRET_KEY: 'long-enough\n' })?.readValue?.('KEY')).toBe('long-enough')
  for (const value of ['short', 'two lines\nof text'])
    await expect(read(['KEY'], { PHAT_SECRET_KEY: value })?.readValue?.('KEY')).rejects.toThrow('The value of KEY cannot be sealed.')
})
