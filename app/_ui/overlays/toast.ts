import type { toast as sonnerToast } from 'sonner'

/** A toast’s optional description, action button and duration. */
export interface ToastOptions {
  /** The same id replaces an earlier toast. */
  id?: string
  text?: string
  action?: { label: string; onClick: () => void }
  durationMs?: number
  /** The next toast ends this one, which would otherwise reappear from behind it. It needs an `id`. */
  isPassing?: boolean
}

function options({ id, text, action, durationMs }: ToastOptions) {
  return {
    ...(id === undefined ? {} : { id }),
    // A toast would inherit what it leaves out from the one that it replaces.
    description: text,
    action,
    ...(durationMs === undefined ? {} : { duration: durationMs }),
  }
}

type Sonner = typeof sonnerToast

let resolveMounted: (sonner: Sonner) => void = () => {}
const mounted = new Promise<Sonner>((resolve) => {
  resolveMounted = resolve
})

/** Called once the toast container has mounted. Toasts that were requested earlier then appear. */
export const onToastsMounted = (sonner: Sonner): void => resolveMounted(sonner)

let isRequested = false
const listeners = new Set<() => void>()

/** An external store of whether the toast container has to be mounted yet. */
export const toastMountStore = {
  get: (): boolean => isRequested,
  subscribe(listener: () => void): () => void {
    listeners.add(listener)
    return () => listeners.delete(listener)
  },
  /** Requests the container. */
  want(): void {
    isRequested = true
    for (const listener of listeners) listener()
  },
}

/** Toasts within this time are about the same action, so none ends another. */
const SAME_ACTION_MS = 1000
let passing: { id: string; shownMs: number } | undefined

function show(kind: 'info' | 'success' | 'warning' | 'error', title: string, more: ToastOptions): void {
  const nowMs = Date.now()
  if (passing && passing.id !== more.id && nowMs - passing.shownMs > SAME_ACTION_MS) {
    toast.dismiss(passing.id)
    passing = undefined
  }
  if (more.isPassing && more.id !== undefined) passing = { id: more.id, shownMs: nowMs }
  toastMountStore.want()
  void mounted.then((sonner) => sonner[kind](title, options(more)))
}

/** Shows a brief notification that needs no response. Anything that needs one belongs on the page. */
export const toast = {
  info: (title: string, more: ToastOptions = {}): void => show('info', title, more),
  ok: (title: string, more: ToastOptions = {}): void => show('success', title, more),
  warn: (title: string, more: ToastOptions = {}): void => show('warning', title, more),
  bad: (title: string, more: ToastOptions = {}): void => show('error', title, { durationMs: 10_000, ...more }),
  dismiss(id: string): void {
    if (isRequested) void mounted.then((sonner) => sonner.dismiss(id))
  },
}
