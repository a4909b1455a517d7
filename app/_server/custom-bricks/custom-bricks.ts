import * as z from 'zod'
import type { CustomBrick } from '@/app/_schemas'
import { canonicalJson } from '@/bricks/kit'
import type { Graph } from '@/engine/core'
import { callerOf } from '../access/caller'
import type { RequestWithHeaders } from '../access/roles'
import { database, type Transaction } from '../database'
import { Refusal } from '../http/problem'
import type { Call, Reply } from '../http/use-case'
import { skipInvalid } from '../skip-invalid'
import { parseStoredGraph } from '../stored-graph'
import { checkBrickFile } from './check-brick-file'
import { readShippedBricks } from './shipped-bricks'

// Every editor loads the whole library, so its total size is limited too.
export const MAX_BRICKS = 200
export const MAX_LIBRARY_BYTES = 5_000_000

const include = { member: { select: { name: true } } } as const
const findRow = (tx: Transaction, id: string) => tx.customBrick.findUnique({ where: { id }, include })
type Row = NonNullable<Awaited<ReturnType<typeof findRow>>>

const entryOf = ({ id, version, updatedMs, member }: Row, file: Graph): CustomBrick => ({
  id,
  version,
  file,
  isShipped: false,
  updatedMs: Number(updatedMs),
  ...(member ? { updatedBy: member.name } : {}),
})
const readRow = (row: Row) => skipInvalid(`The custom brick ${row.id}`, () => entryOf(row, parseStoredGraph(row.text)))

/** Lists the team’s custom bricks by name, then the shipped ones. */
export async function listCustomBricks(): Reply<'listCustomBricks'> {
  const shipped = await readShippedBricks()
  const rows = await database().customBrick.findMany({ where: { id: { notIn: shipped.map(({ id }) => id) } }, include })
  const byName = (a: CustomBrick, b: CustomBrick) => a.file.name.localeCompare(b.file.name, 'en') || a.id.localeCompare(b.id, 'en')
  return { bricks: [...rows.flatMap((row) => readRow(row) ?? []).sort(byName), ...shipped.sort(byName)] }
}

/**
 * Adds a custom brick, or a higher version of one. Saves hold one lock, so exactly one of two saves of a version wins, and the limits hold.
 * @throws {Refusal} `custom_brick_shipped`, `custom_brick_conflict`, `library_full`, and those of {@link checkBrickFile}.
 */
export async function saveCustomBrick({ body }: Call<'saveCustomBrick'>, request: RequestWithHeaders): Reply<'saveCustomBrick'> {
  const { definition, file } = checkBrickFile(body.file)
  const { id, version, name } = definition
  const shipped = (await readShippedBricks()).find((brick) => brick.id === id)
  if (shipped && isSameFile(shipped.file, file)) return shipped
  if (shipped) throw shippedRefusal(shipped)
  const { member } = await callerOf(request)
  return database().$transaction(async (tx) => {
    await tx.$executeRaw`select pg_advisory_xact_lock(hashtext('custom_brick'))`
    const row = await findRow(tx, id)
    // An invalid row is not listed, so any version may replace it.
    const current = row && readRow(row)
    if (current && isSameFile(current.file, file)) return current
    if (current && version <= current.version) throw conflict(current, version)
    const text = JSON.stringify(file)
    await requireRoom(tx, id, Buffer.byteLength(text))
    const data = { version, name, text, updatedMs: Date.now(), memberId: member?.id ?? null }
    return entryOf(await tx.customBrick.upsert({ where: { id }, create: { id, ...data }, update: data, include }), file)
  })
}

/** Removes a custom brick, after which any version of it can be added again. @throws {Refusal} `custom_brick_shipped`, `custom_brick_unknown`. */
export async function removeCustomBrick({ params: { id } }: Call<'removeCustomBrick'>): Reply<'removeCustomBrick'> {
  const shipped = (await readShippedBricks()).find((brick) => brick.id === id)
  if (shipped) throw shippedRefusal(shipped)
  const [removed] = await database().$queryRaw<{ name: string }[]>`delete from custom_brick where id = ${id} returning name`
  if (removed) return { id, name: removed.name }
  throw new Refusal('custom_brick_unknown', `The library has no custom brick ${id}.`, 'Reload the list: it may have been removed already.')
}

/** Compares definitions in any order, and with their keys in any order, because a saved workflow keeps neither. */
function isSameFile(a: Graph, b: Graph): boolean {
  const contents = ({ meta: { definitions = [] } }: Graph) =>
    definitions
      .map((definition) => canonicalJson(definition))
      .sort()
      .join()
  return contents(a) === contents(b)
}

const usageSchema = z.tuple([z.object({ count: z.coerce.number(), bytes: z.coerce.number() })])

async function requireRoom(tx: Transaction, id: string, bytes: number): Promise<void> {
  const [others] = usageSchema.parse(
    await tx.$queryRaw`select count(*) as count, coalesce(sum(octet_length(text)), 0) as bytes from custom_brick where id <> ${id}`,
  )
  if (others.count < MAX_BRICKS && others.bytes + bytes <= MAX_LIBRARY_BYTES) return
  throw new Refusal(
    'library_full',
    `The library is full: it holds at most ${MAX_BRICKS} custom bricks, of ${MAX_LIBRARY_BYTES / 1_000_000} MB in total.`,
    'Remove custom bricks that are no longer needed. Workflows that use them keep their copies.',
  )
}

function conflict({ file, version, updatedBy }: CustomBrick, given: number): Refusal {
  const by = updatedBy === undefined ? '' : `, saved by ${updatedBy}`
  return new Refusal(
    'custom_brick_conflict',
    given < version
      ? `This is version ${given} of “${file.name}”, but the library already has version ${version}${by}.`
      : `The library already has a different version ${version} of “${file.name}”${by}.`,
    `Use the library’s version, save yours as version ${version + 1} to replace it, or save it as a new custom brick.`,
    { nextVersion: version + 1 },
  )
}

const shippedRefusal = ({ file }: CustomBrick): Refusal =>
  new Refusal(
    'custom_brick_shipped',
    `“${file.name}” comes with Phat Bricks, and cannot be changed or removed.`,
    'To change it, unpack it in a workflow and save the bricks as a new custom brick.',
  )
