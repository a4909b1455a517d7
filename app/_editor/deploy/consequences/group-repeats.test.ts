import { expect, it } from 'vitest'
import { groupRepeats } from './group-repeats'

const warning = (result: string, more = {}) => ({ harm: 'data', code: 'insecure_url', result, ...more })

it.each([
  ['has the same code', {}, [1]],
  ['has another code', { code: 'one_source_suffices' }, [0, 0]],
  ['is severe', { harm: 'consumers' }, [0, 0]],
  ['needs a confirmation', { needsConfirmation: true }, [0, 0]],
  ['offers a fix', { fix: { kind: 'secrets' } }, [0, 0]],
])('a second warning that %s is folded only if nothing is lost', (_, more, repeats) => {
  expect(groupRepeats([warning('A'), warning('B', more)]).map((group) => group.repeats.length)).toEqual(repeats)
})

it('never takes warnings without a code for repeats', () => {
  expect(groupRepeats([warning('A', { code: undefined }), warning('B', { code: undefined })])).toHaveLength(2)
})
