import { canonicalJson, type Json } from '../../../../bricks/kit'
import type { Catalogue } from '../../compile/catalogue'
import {
  MAX_PAY_LIST_VOTE_BYTES,
  PAY_LIST_SIZE_REMEDY,
  UNREAD_FIELDS_REMEDY,
  withoutUnreadFields,
} from '../../compile/pay-list/agreed-rows'
import type { PlanSteps } from '../../compile/pay-list/filter-fields'
import type { ListInGraph } from './find-list'

/** A list on its way to the payment: as the response, as its reader outputs it, and after all filters. */
interface Stages {
  response: Json
  read: Json[]
  selected: Json[]
}

const bytesOf = (value: Json): number => new TextEncoder().encode(canonicalJson({ value })).length
const formatCount = (count: number): string => count.toLocaleString('en-US')

/** Returns a doubt if the workers could not agree on a list, because it is too large. */
export function checkListSize(stages: Stages, { agreement, readers }: ListInGraph, steps: PlanSteps, catalogue: Catalogue): string[] {
  if (!agreement) return []
  const value = agreedStage(stages, agreement.laterReaders, readers.length)
  const kept = withoutUnreadFields(value, agreement.id, steps, catalogue)
  const bytes = bytesOf(kept ?? value)
  if (bytes <= MAX_PAY_LIST_VOTE_BYTES) return []
  const size = `${kept ? 'The columns that are read have' : 'It has'} ${formatCount(bytes)} bytes`
  const limit = `the workers agree on at most ${formatCount(MAX_PAY_LIST_VOTE_BYTES)}`
  const fitting = Array.isArray(value)
    ? `, or about ${formatCount(Math.floor((value.length * MAX_PAY_LIST_VOTE_BYTES) / bytes))} such rows`
    : ''
  const remedy = kept ? PAY_LIST_SIZE_REMEDY : `${PAY_LIST_SIZE_REMEDY} ${UNREAD_FIELDS_REMEDY}`
  return [`The list is too large, so no row would be paid. ${size}, and ${limit}${fitting}. ${remedy}`]
}

function agreedStage({ response, read, selected }: Stages, laterReaders: number, readers: number): Json {
  if (laterReaders === 0) return selected
  return laterReaders < readers ? read : response
}
