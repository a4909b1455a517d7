import { expect, test } from 'vitest'
import { compileFormula } from './compile'
import { formulaIssue } from './formula-issue'
import { TIME_FUNCTIONS } from './time-functions'

async function messageOf(name: string): Promise<string> {
  const expression = `${name}(1)`
  const error = await Promise.resolve()
    .then(() => compileFormula(expression, {}))
    .catch((thrown: unknown) => thrown)
  return formulaIssue(error, expression, 'expression').message
}

test('an upgrade is advised only for a function that a newer version has', async () => {
  for (const name of TIME_FUNCTIONS) expect(await messageOf(name), name).toContain('Upgrade the brick')
  expect(await messageOf('nonsense')).not.toContain('Upgrade the brick')
})
