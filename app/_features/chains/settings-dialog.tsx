'use client'
import { X } from 'lucide-react'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { DialogForm } from '@/app/_client/form-dialog'
import { useMutation } from '@/app/_client/use-mutation'
import { refreshQueries, useQuery } from '@/app/_client/use-query'
import type { ChainSettings } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { NumberInput } from '@/app/_ui/controls/number-input'
import { Select } from '@/app/_ui/controls/select'
import { TextArea, TextInput } from '@/app/_ui/controls/text-input'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { Dialog } from '@/app/_ui/overlays/dialog'
import { toast } from '@/app/_ui/overlays/toast'
import { Window } from '@/app/_ui/overlays/window'
import { formatGwei } from '@/app/_ui/wei'
import { DeploySecondGenerationButton } from './deploy-second-generation-button'
import { readGwei, readNumber, readOptionalGwei, readRpcUrls } from './read-settings'
import { secondGenerationTexts } from './second-generation-texts'
import { settingTexts } from './setting-texts'
import { chainTexts } from './texts'

const texts = settingTexts.change
const TAGS = (['latest', 'safe', 'finalized'] as const).map((value) => ({ value, label: texts.tags[value] }))

/** Edits a chain’s settings and RPC URLs, or removes the chain. */
export function ChainSettingsDialog({ id, hasAnchorV2, onClose }: { id: string; hasAnchorV2: boolean; onClose: () => void }) {
  const query = useQuery(routes.listChainSettings, {})
  const chain = query.state === 'ready' ? query.data.chains.find((one) => one.id === id) : undefined
  return (
    <Window title={texts.title(chain?.name ?? id)} text={texts.text} onClose={onClose}>
      {chain?.settings ? (
        <Form chain={chain} settings={chain.settings} hasAnchorV2={hasAnchorV2} onClose={onClose} />
      ) : (
        <SkeletonRows rows={4} />
      )}
    </Window>
  )
}

function Form({
  chain: { id, name: savedName, nodes, isFirst, secondGenerationSetup },
  settings,
  hasAnchorV2,
  onClose,
}: {
  chain: ChainSettings
  settings: NonNullable<ChainSettings['settings']>
  hasAnchorV2: boolean
  onClose: () => void
}) {
  const { finality, fees, gas } = settings
  const [name, setName] = useState(savedName)
  const [tag, setTag] = useState(finality.tag)
  const [confirmations, setConfirmations] = useState(String(finality.confirmations))
  const [multiplier, setMultiplier] = useState(String(fees.multiplier))
  const [cap, setCap] = useState(formatGwei(fees.capWei).replaceAll(',', ''))
  const [minTip, setMinTip] = useState(fees.minTipWei === undefined ? '' : formatGwei(fees.minTipWei).replaceAll(',', ''))
  const [delivery, setDelivery] = useState(String(gas.deliveryMultiplier ?? 1))
  const [dropped, setDropped] = useState<readonly number[]>([])
  const [newUrlsText, setNewUrlsText] = useState('')
  const [urlError, setUrlError] = useState<string>()
  const parsed = {
    confirmations: readNumber(confirmations, { least: 0, most: 10_000, whole: true }),
    multiplier: readNumber(multiplier, { least: 1, most: 10 }),
    delivery: readNumber(delivery, { least: 1, most: 30_000, whole: true }),
    capWei: readGwei(cap),
    minTipWei: readOptionalGwei(minTip),
  }
  const changeable = nodes.filter(({ isFixed }) => !isFixed)
  // Fixed nodes, which cannot be removed here, come first. `index` numbers the remaining nodes from 0, as `keepNodes` expects.
  const rows = nodes.map((node, position) => ({ ...node, index: position - (nodes.length - changeable.length) }))

  const mutation = useMutation(async (write: () => Promise<void>) => {
    await write()
    void refreshQueries('chain')
    onClose()
  })

  function changeUrls(text: string) {
    setNewUrlsText(text)
    setUrlError(undefined)
  }

  function save() {
    const { urls: addRpcUrls, error } = readRpcUrls(newUrlsText)
    setUrlError(error)
    if (error !== undefined) return
    const { confirmations: blocks, multiplier: feeMultiplier, delivery: times, capWei, minTipWei } = parsed
    if (blocks === undefined || feeMultiplier === undefined || times === undefined || capWei === undefined || minTipWei === undefined)
      return
    const { deliveryMultiplier: _, ...plainGas } = gas
    const body = {
      name: name.trim() || savedName,
      finality: { ...finality, tag, confirmations: blocks },
      fees: { ...fees, multiplier: feeMultiplier, capWei, minTipWei },
      gas: times === 1 ? plainGas : { ...plainGas, deliveryMultiplier: times },
      keepNodes: changeable.flatMap((_node, index) => (dropped.includes(index) ? [] : [index])),
      ...(addRpcUrls.length === 0 ? {} : { addRpcUrls }),
    }
    mutation.run(async () => {
      await callApi(routes.changeChain, { params: { chain: id }, body })
      toast.ok(texts.saved)
    })
  }

  const remove = () =>
    mutation.run(async () => {
      await callApi(routes.removeChain, { params: { chain: id } })
      toast.ok(texts.dropped)
    })

  const contracts = hasAnchorV2 ? 'present' : secondGenerationSetup?.isStopped === false ? 'inProgress' : 'missing'
  const wrong = (value: unknown) => (value === undefined ? texts.wrong : undefined)
  return (
    <DialogForm
      mutation={mutation}
      failed={texts.failed}
      submit={{ label: texts.save }}
      secondary={
        isFirst ? null : (
          <Dialog
            danger
            trigger={
              <Button variant="ghost" className="mr-auto">
                {texts.drop}
              </Button>
            }
            title={texts.dropTitle(savedName)}
            text={texts.dropText}
            confirm={texts.drop}
            onConfirm={remove}
          />
        )
      }
      onSubmit={save}
      onClose={onClose}
    >
      <Field label={texts.name} reserveError={false}>
        <TextInput value={name} maxLength={60} onChange={(event) => setName(event.target.value)} />
      </Field>
      <div className="grid gap-3 sm:grid-cols-2">
        <Field label={texts.tag} reserveError={false}>
          <Select value={tag} options={TAGS} onValueChange={setTag} />
        </Field>
        <Field label={texts.confirmations} error={wrong(parsed.confirmations)} reserveError={false}>
          <NumberInput integer value={confirmations} onValueChange={setConfirmations} />
        </Field>
        <Field label={texts.multiplier} help={texts.multiplierHelp} error={wrong(parsed.multiplier)}>
          <NumberInput value={multiplier} unit={texts.times} onValueChange={setMultiplier} />
        </Field>
        <Field label={texts.cap} error={wrong(parsed.capWei)} reserveError={false}>
          <NumberInput value={cap} unit={chainTexts.one.gwei('').trim()} onValueChange={setCap} />
        </Field>
        <Field label={texts.minTip} help={texts.minTipHelp} error={wrong(parsed.minTipWei)}>
          <NumberInput value={minTip} placeholder={texts.minTipDefault} unit={chainTexts.one.gwei('').trim()} onValueChange={setMinTip} />
        </Field>
        <Field label={texts.delivery} help={texts.deliveryHelp} error={wrong(parsed.delivery)}>
          <NumberInput integer value={delivery} unit={texts.times} onValueChange={setDelivery} />
        </Field>
      </div>
      <Field group label={texts.nodes} reserveError={false}>
        <ul className="flex flex-col text-xs">
          {rows.map(({ host, isFixed, index }) => {
            if (!isFixed && dropped.includes(index)) return null
            return (
              <li
                key={`${host} ${index}`}
                className="flex min-h-8 items-center justify-between gap-3 border-line border-t first:border-t-0"
              >
                <span className="figures min-w-0 truncate">{host}</span>
                {isFixed ? (
                  <span className="text-ink-3">{texts.fixed}</span>
                ) : (
                  <IconButton
                    size="sm"
                    label={texts.remove(host)}
                    icon={<X size={13} aria-hidden="true" />}
                    onClick={() => setDropped([...dropped, index])}
                  />
                )}
              </li>
            )
          })}
        </ul>
      </Field>
      <Field label={texts.added} hint={settingTexts.add.urlsHint} error={urlError} reserveError={false}>
        <TextArea mono rows={2} placeholder="https://…" value={newUrlsText} onChange={(event) => changeUrls(event.target.value)} />
      </Field>
      <Field group label={secondGenerationTexts.label} reserveError={false}>
        <div className="flex flex-col items-start gap-2">
          <p className="text-ink-2 text-xs">{secondGenerationTexts[contracts]}</p>
          {contracts === 'missing' && <DeploySecondGenerationButton id={id} name={savedName} onStarted={onClose} />}
        </div>
      </Field>
    </DialogForm>
  )
}
