import type { Hex } from 'viem'
import type { Sql } from '../sql'

/** A task for a node. `id` is the hash of its content, and `attempt` is a random suffix that distinguishes its repetitions. */
export interface NewNodeTask {
  id: string
  attempt: string
  operator: Hex
  method: string
  /** The arguments as JSON text. */
  args: string
  maxAnswerBytes: number
  /** The time until which the task is sent to its node, in Unix ms. */
  untilMs: number
  /** A stored result is kept if it came at or after this time. An older one, or a fault, is discarded, and the node gets the task again. */
  reuseSinceMs: number
}

/** The progress of a task. */
export interface NodeTaskState {
  id: string
  /** When its operator’s node last polled. */
  seenMs: number | null
  answer: { text: string; atMs: number } | null
}

/** Stores the tasks for operators’ nodes, and their answers. */
export interface NodeTaskStore {
  /** Stores a task or extends its time, and notifies `phat_node_tasks`. Returns null if the operator is unknown. */
  openNodeTask(task: NewNodeTask): Promise<NodeTaskState | null>
  nodeTaskStates(ids: readonly string[]): Promise<NodeTaskState[]>
  /** Returns an operator’s oldest unanswered tasks, except `have`, up to a count and a total size. Their ids include the attempt. */
  openNodeTasks(
    operator: Hex,
    query: { have: readonly string[]; limit: number; maxBytes: number; nowMs: number },
  ): Promise<Pick<NewNodeTask, 'id' | 'method' | 'args'>[]>
  /** Stores the first answer to an attempt of the operator’s own task, and notifies `phat_node_answers`. Returns the task’s size limit. */
  answerNodeTask(answer: { operator: Hex; id: string; text: string; isFault: boolean; atMs: number }): Promise<number | null>
}

interface StateRow {
  id: string
  seen_ms: bigint | null
  answer: string | null
  answered_ms: bigint | null
}

const toState = ({ id, seen_ms, answer, answered_ms }: StateRow): NodeTaskState => ({
  id,
  seenMs: seen_ms === null ? null : Number(seen_ms),
  answer: answer === null ? null : { text: answer, atMs: Number(answered_ms) },
})

const IS_STALE = '(t.is_fault or t.answered_ms < $8)'
const OPEN_SQL = `with opened as (
    insert into node_task as t (id, attempt, operator, method, args, max_answer_bytes, until_ms)
    select $1, $2, address, $4, $5, $6, $7 from operator where address = $3
    on conflict (id) do update set until_ms = greatest(t.until_ms, excluded.until_ms), is_fault = false,
      attempt = case when ${IS_STALE} then excluded.attempt else t.attempt end,
      args = case when ${IS_STALE} then excluded.args else t.args end,
      answer = case when ${IS_STALE} then null else t.answer end,
      answered_ms = case when ${IS_STALE} then null else t.answered_ms end
    returning id, answer, answered_ms)
  select id, answer, answered_ms, seen_ms, pg_notify('phat_node_tasks', address)::text from opened, operator where address = $3`

const STATES_SQL = `select t.id, t.answer, t.answered_ms, o.seen_ms from node_task t join operator o on o.address = t.operator
  where t.id = any($1::text[])`

// Web processes cache admissions and hold polls open, so only these queries can make a ban immediate.
const NOT_BANNED = 'not exists (select from operator where address = $1 and banned_ms is not null)'

const OPEN_TASKS_SQL = `select id, method, args from (
    select id || '.' || attempt as id, method, args, sum(octet_length(args)) over (order by until_ms, id) as total from node_task
    where operator = $1 and answered_ms is null and until_ms > $2 and id || '.' || attempt <> all($3::text[]) and ${NOT_BANNED}
    order by until_ms, node_task.id limit $4) open
  where total <= $5`

const ANSWER_SQL = `with task as (select id, max_answer_bytes from node_task where id = $2 and attempt = $3 and operator = $1 and ${NOT_BANNED}),
  answered as (
    update node_task t set answer = $4, is_fault = $5, answered_ms = $6, args = '' from task
    where t.id = task.id and t.attempt = $3 and t.answered_ms is null and octet_length($4) <= t.max_answer_bytes returning t.id)
  select max_answer_bytes, (select pg_notify('phat_node_answers', id)::text from answered) from task`

/** Implements `NodeTaskStore` in Postgres. Each method is one statement. */
export const createNodeTaskStore = (sql: Sql): NodeTaskStore => ({
  async openNodeTask({ id, attempt, operator, method, args, maxAnswerBytes, untilMs, reuseSinceMs }) {
    const values = [id, attempt, operator, method, args, maxAnswerBytes, Math.round(untilMs), Math.round(reuseSinceMs)]
    const [row] = await sql.ask<StateRow>('open_node_task', OPEN_SQL, values)
    return row ? toState(row) : null
  },
  nodeTaskStates: async (ids) => (await sql.ask<StateRow>('node_task_states', STATES_SQL, [ids])).map(toState),
  openNodeTasks: (operator, { have, limit, maxBytes, nowMs }) =>
    sql.ask('open_node_tasks', OPEN_TASKS_SQL, [operator, Math.round(nowMs), have, limit, maxBytes]),
  async answerNodeTask({ operator, id, text, isFault, atMs }) {
    const [hash, attempt] = id.split('.')
    const values = [operator, hash, attempt, text, isFault, Math.round(atMs)]
    const [row] = await sql.ask<{ max_answer_bytes: number }>('answer_node_task', ANSWER_SQL, values)
    return row?.max_answer_bytes ?? null
  },
})
