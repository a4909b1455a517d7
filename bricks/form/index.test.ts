import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import form from '.'

const enter = (type: string, value: string) =>
  runBrick(form, { config: { fields: { nav: type } }, trigger: { pressedAtMs: 5, values: [{ name: 'nav', type, value }] } })

it.each([
  ['decimal(USD)', '104.520', '104.52'],
  ['decimal', '-123456789012345678901.000000001', '-123456789012345678901.000000001'],
  ['time', '2026-01-31', Date.UTC(2026, 0, 31)],
  ['time', '2026-01-31T16:00Z', Date.UTC(2026, 0, 31, 16)],
  ['bool', 'false', false],
  ['text', 'Zürich 🚀', 'Zürich 🚀'],
  ['address(evm)', '0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed', '0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaed'],
])('reads the %s %s', async (type, value, nav) => {
  expect((await enter(type, value)).outputs).toEqual({ run: true, time: 5, nav })
})

it.each([
  ...['', '1,234', '1.234,5', '1 234', '1e3', '0x10', '$5', '5%', '5\n'].map((value) => ['decimal', value]),
  ...['01/02/2026', '2026-02-30', '2026-01-31T16:00', '1769860800'].map((value) => ['time', value]),
  ['bool', 'yes'],
  // Workers refuse these, so clients respell them before signing.
  ['bool', 'TRUE'],
  ['decimal', '+1'],
  ['text', '\ud800'],
  ['address(evm)', '0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAee'],
])('refuses the %s %j', async (type, value) => {
  await expect(enter(type, value)).rejects.toMatchObject({ code: 'bad_value' })
})

const nav = { name: 'nav', type: 'decimal(USD)', value: '1' }
it.each([[[]], [[nav, nav]], [[{ ...nav, type: 'decimal(EUR)' }]], [[{ ...nav, name: 'fee' }]]])(
  'refuses the values %j',
  async (values) => {
    const run = runBrick(form, { config: { fields: { nav: nav.type }, samples: { nav: '2' } }, trigger: { pressedAtMs: 5, values } })
    await expect(run).rejects.toMatchObject({ code: 'bad_value' })
  },
)
