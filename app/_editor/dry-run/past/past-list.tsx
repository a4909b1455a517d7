'use client'
import { useEffect, useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { TextInput } from '@/app/_ui/controls/text-input'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import type { Sighting } from '@/bricks/kit'
import type { Graph, LookedBack } from '@/engine/core'
import { callApi, type Problem, routes, toProblem } from '../../../_client/api'
import { EVENT_LOCATION_PORTS } from '../../show/event-location-ports'
import { useSs58Prefix } from '../../show/use-chains'
import { formatPortValue } from '../../show/values'
import { useEditor } from '../../state/context'
import { pastTexts as texts } from '../../texts/past'
import type { ChainTrigger } from './chosen'

interface Props {
  graph: Graph
  onChoose: (input: Sighting) => void
}

/** Matches a transaction hash, also inside a block explorer’s URL. */
const HASH = /\b0x[0-9a-f]{64}\b/i

/** Lists the newest occurrences on the trigger’s chain, or the events of one transaction. */
export function PastList({ chainTrigger, ...props }: Props & { chainTrigger: ChainTrigger }) {
  const [text, setText] = useState('')
  const [tries, setTries] = useState(0)
  const past = text.trim() === '' ? 'newest' : HASH.exec(text)?.[0].toLowerCase()
  return (
    <>
      {chainTrigger.kind === 'event' && (
        <Field label={texts.transaction} optional reserveError={false} error={past ? undefined : texts.noHash}>
          <TextInput mono value={text} placeholder={texts.hashOrLink} onChange={(event) => setText(event.target.value)} />
        </Field>
      )}
      {past && (
        <PastOccurrences key={`${past} ${tries}`} {...props} node={chainTrigger.node} past={past} onRetry={() => setTries(tries + 1)} />
      )}
    </>
  )
}

function PastOccurrences({ graph, node, past, onChoose, onRetry }: Props & { node: string; past: string; onRetry: () => void }) {
  const [{ reply, problem }, setAnswer] = useState<{ reply?: LookedBack; problem?: Problem }>({})
  useEffect(() => {
    const stop = new AbortController()
    callApi(routes.findPast, { body: { graph, past } }, { signal: stop.signal }).then(
      (found) => stop.signal.aborted || setAnswer({ reply: found }),
      (error: unknown) => stop.signal.aborted || setAnswer({ problem: toProblem(error) }),
    )
    return () => stop.abort()
  }, [graph, past])
  return (
    <>
      <ul className="-mx-2 min-h-0 overflow-y-auto empty:hidden">
        {reply?.found.map((one, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the list never changes, and two events may be alike
          <li key={at}>
            <Row {...one} node={node} onChoose={onChoose} />
          </li>
        ))}
      </ul>
      <div className="flex items-center gap-2">
        <p role="status" className={`min-w-0 flex-1 break-words text-xs ${problem ? 'text-bad' : 'text-ink-3'}`}>
          {problem ? `${problem.detail} ${problem.remedy}` : (reply?.note ?? texts.asking)}
        </p>
        {(reply || problem) && (
          <Button size="sm" variant="ghost" className="-mr-2" onClick={onRetry}>
            {texts.again}
          </Button>
        )}
      </div>
    </>
  )
}

function Row({ input, values, wakes, verdict, node, onChoose }: LookedBack['found'][number] & Pick<Props, 'onChoose'> & { node: string }) {
  const types = useEditor((state) => (state.compiled.views[node] ?? state.compiled.result.nodes[node])?.outputs)
  const prefix = useSs58Prefix()
  return (
    <button
      type="button"
      onClick={() => onChoose(input)}
      className="flex w-full flex-col gap-0.5 rounded-2 px-2 py-1.5 text-left text-xs hover:bg-hover focus-visible:-outline-offset-2"
    >
      <span className="flex gap-2">
        <span className="font-medium">{texts.block(input.block.number)}</span>
        <TimeAgo atMs={input.block.timeMs} className="text-ink-3" />
        <span className="ml-auto text-accent">{wakes ? texts.run : texts.runAnyway}</span>
      </span>
      <span className="flex flex-wrap gap-x-3 text-2xs text-ink-3">
        {Object.entries(values)
          .filter(([port]) => !EVENT_LOCATION_PORTS.includes(port))
          .map(([port, value]) => (
            <span key={port} className="max-w-full truncate">
              {port} <span className="figures text-ink">{formatPortValue(value, types?.[port], { prefix, name: port })}</span>
            </span>
          ))}
      </span>
      {(!wakes || input.kind === 'state') && <span className={`text-2xs ${wakes ? 'text-ink-2' : 'text-warn'}`}>{verdict}</span>}
    </button>
  )
}
