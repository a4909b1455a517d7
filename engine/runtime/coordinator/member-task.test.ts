import { expect, test } from 'vitest'
import httpFetch from '../../../bricks/http-fetch'
import notify from '../../../bricks/notify'
import { workflowOf } from '../../protocol/delivery/workflows.fixture'
import { catalogueOf } from '../../workflow/compile/resolve'
import { OPERATOR_TERMS, SIMULATED_TERMS } from '../testing/stand-ins.fixture'
import { secretNamesOf } from './member-task'

const withSecret = (brick, name) => ({ ...brick, permissions: () => ({ secrets: [name] }) })
const catalogue = catalogueOf([withSecret(httpFetch, 'SOURCE'), withSecret(notify, 'NOTIFY')])
const content = { ...workflowOf('interval http-fetch notify').content, permissions: { secrets: ['SOURCE', 'NOTIFY'] } }

test.each([
  ['simulated workers', SIMULATED_TERMS, ['SOURCE', 'NOTIFY']],
  ['operators, who read sources with keys of their own', OPERATOR_TERMS, ['NOTIFY']],
])('the installation’s secrets that are loaded for a run of %s', (_, terms, secrets) => {
  expect(secretNamesOf(catalogue, { bundle: { content }, terms })).toEqual(secrets)
})
