import { expect, test } from 'vitest'
import type { Value } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

test.each([
  [{}, [100, 120, 114, 90, 95]],
  [{ quietStart: true }, [120, 114, 90, 95]],
  [{ quietStart: true, direction: 'down' }, [114, 90]],
  [{ quietStart: true, direction: 'up' }, [120, 95]],
])('with %j these pass: %j', async (settings, wanted) => {
  let state: Value = null
  const passed: number[] = []
  for (const value of [100, 120, 116, 114, 90, 95]) {
    const ran = await runBrick(brick, { config: { percent: '5', ...settings }, state, inputs: { value: String(value) } })
    state = ran.remembered ?? state
    if (ran.outputs.pass) passed.push(value)
  }
  expect(passed).toEqual(wanted)
})
