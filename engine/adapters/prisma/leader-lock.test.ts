import { expect, test } from 'vitest'
import { createLeaderLocks } from './leader-lock'

/** A session that gives these answers to its requests for a lock. Like Postgres, it would grant a lock that it already holds. */
function locksOf(...answers: (boolean | Error)[]) {
  const query = async () => (answers[0] instanceof Error ? Promise.reject(answers.shift()) : { rows: [{ held: answers.shift() ?? true }] })
  return createLeaderLocks({
    async join() {
      let end = () => {}
      const ended = new Promise<void>((resolve) => {
        end = resolve
      })
      return { query, ended, leave: async () => end() }
    },
  })
}

test('a lock has one holder in a process until it is released', async () => {
  const tryLead = locksOf()
  const [first, second, other] = await Promise.all([tryLead('a'), tryLead('a'), tryLead('b')])
  expect([second, await tryLead('a')]).toEqual([null, null])
  expect(other).not.toBeNull()
  await first.release()
  expect(await tryLead('a')).not.toBeNull()
})

test('a lock can be taken after another process held it, and after an error', async () => {
  const tryLead = locksOf(false, new Error('The connection ended.'))
  expect(await tryLead('a')).toBeNull()
  await expect(tryLead('a')).rejects.toThrow('The connection ended.')
  expect(await tryLead('a')).not.toBeNull()
})
