'use client'
import { useMemo, useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { FormDialog } from '@/app/_client/form-dialog'
import { useMutation } from '@/app/_client/use-mutation'
import { refreshQueries, useQuery } from '@/app/_client/use-query'
import { useHasRole } from '@/app/_client/use-session'
import { withBasePath } from '@/app/_ui/base-path'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { Checkbox } from '@/app/_ui/controls/checkbox'
import { CopyButton } from '@/app/_ui/controls/copy-button'
import { Field } from '@/app/_ui/controls/field'
import { TextArea, TextInput } from '@/app/_ui/controls/text-input'
import { ToneText } from '@/app/_ui/display/tone-text'
import { Window } from '@/app/_ui/overlays/window'
import { bricks } from '@/bricks'
import { truncate } from '@/bricks/kit'
import { catalogueOf, type Graph, withoutPins } from '@/engine/core'
import { checkPublication } from './check-publication'
import { MAX_NAME } from './form-link'
import { formatParameterValue } from './link-notices'
import { publishTexts as texts } from './publish-texts'
import { readTags } from './read-tags'

const catalogue = catalogueOf(bricks)
const MAX_SUMMARY = 500

interface PublishDialogProps {
  graph: Graph
  onClose: () => void
}

/** Adds a copy of a workflow to the installation’s templates, and then shows the link to its form. */
export function PublishDialog({ graph, onClose }: PublishDialogProps) {
  const [slug, setSlug] = useState<string>()
  if (slug === undefined) return <PublishForm graph={graph} onClose={onClose} onPublished={setSlug} />
  const url = `${location.origin}${withBasePath(`/templates/${slug}`)}`
  return (
    <Window title={texts.done} text={texts.doneText} onClose={onClose}>
      <Field label={texts.link} reserveError={false}>
        <TextInput readOnly mono autoFocus value={url} onFocus={(event) => event.target.select()} />
      </Field>
      <div className="flex flex-wrap justify-end gap-2">
        <CopyButton variant="secondary" size="md" label={texts.copyLink} text={url}>
          {texts.copyLink}
        </CopyButton>
        <ButtonLink variant="primary" href={`/templates/${slug}`}>
          {texts.open}
        </ButtonLink>
      </div>
    </Window>
  )
}

function PublishForm({ graph, onClose, onPublished }: PublishDialogProps & { onPublished: (slug: string) => void }) {
  const [typedName, setName] = useState(graph.name)
  const [summary, setSummary] = useState(graph.meta.summary)
  const [typedTags, setTags] = useState(graph.meta.tags.join(', '))
  const [replaces, setReplaces] = useState(true)
  const [acceptsKeys, setAcceptsKeys] = useState(false)
  const name = typedName.trim()
  const { tags, problem: tagProblem } = readTags(typedTags)
  const { error, keyHolders } = useMemo(() => checkPublication(graph, catalogue), [graph])
  const mayPublish = useHasRole('editor')
  const gallery = useQuery(routes.listTemplates, {})
  const sameNameTemplates =
    gallery.state === 'ready' ? gallery.data.templates.filter((one) => one.name.toLowerCase() === name.toLowerCase()) : []
  const editableTemplate = sameNameTemplates.find(({ canEdit }) => canEdit)
  const replaced = replaces ? editableTemplate?.slug : undefined

  const publication = useMutation(
    async () => {
      const published = withoutPins({ ...graph, name, meta: { ...graph.meta, summary: summary.trim(), tags } })
      onPublished((await callApi(routes.publishTemplate, { body: { graph: published, slug: replaced } })).slug)
    },
    // If only the response was lost, the refreshed gallery makes the retry a replacement.
    { onSettled: () => refreshQueries('templates') },
  )

  function whyBlocked(): string | undefined {
    if (!mayPublish) return texts.viewer
    if (error) return texts.fixFirst
    if (name === '') return texts.noName
    if (keyHolders.length > 0 && !acceptsKeys) return texts.keysFirst
    return tagProblem ?? (gallery.state === 'loading' ? texts.loading : undefined)
  }
  const blocked = whyBlocked()
  const { parameters = [], pins = {} } = graph.meta

  return (
    <FormDialog
      title={texts.title}
      text={texts.lead}
      mutation={publication}
      failed={texts.failed}
      submit={{ label: replaced === undefined ? texts.publish : texts.publishAgain, disabledReason: blocked }}
      onSubmit={() => blocked === undefined && publication.run()}
      onClose={onClose}
    >
      {error && (
        <ToneText tone="bad" className="text-xs">
          {texts.notCompiled(error.message)}
        </ToneText>
      )}
      <Field
        label={texts.name}
        error={name === '' ? texts.noName : undefined}
        warning={
          gallery.state === 'failed' ? texts.notChecked : sameNameTemplates.length > 0 && !editableTemplate ? texts.taken : undefined
        }
      >
        <TextInput autoFocus maxLength={MAX_NAME} value={typedName} onChange={(event) => setName(event.target.value)} />
      </Field>
      {editableTemplate && <Checkbox checked={replaces} onCheckedChange={setReplaces} label={texts.replace(editableTemplate.name)} />}
      <Field label={texts.summary} help={texts.summaryHelp}>
        <TextArea rows={2} maxLength={MAX_SUMMARY} value={summary} onChange={(event) => setSummary(event.target.value)} />
      </Field>
      <Field label={texts.tags} help={texts.tagsHelp} error={tagProblem}>
        <TextInput value={typedTags} onChange={(event) => setTags(event.target.value)} />
      </Field>
      <section aria-label={texts.parameters} className="wrap-anywhere flex flex-col gap-1 text-xs">
        <h3 className="font-medium text-ink-2">{texts.parameters}</h3>
        {parameters.length === 0 ? (
          <p className="text-ink-3">{texts.noParameters}</p>
        ) : (
          <ul>
            {parameters.map((parameter) => (
              <li key={parameter.name} className="grid grid-cols-2 gap-x-3">
                {parameter.label}{' '}
                <span className="figures text-ink-3">{truncate(formatParameterValue(parameter, parameter.default), 60)}</span>
              </li>
            ))}
          </ul>
        )}
      </section>
      <p className="text-ink-2 text-xs">
        {texts.visible} {Object.keys(pins).length > 0 && texts.pins}
      </p>
      {keyHolders.length > 0 && (
        <div className="wrap-anywhere flex flex-col gap-2 rounded-3 bg-warn-soft p-3 text-xs">
          <p>{texts.keys(keyHolders.join(', '))}</p>
          <Checkbox checked={acceptsKeys} onCheckedChange={setAcceptsKeys} label={texts.acceptKeys} />
        </div>
      )}
    </FormDialog>
  )
}
