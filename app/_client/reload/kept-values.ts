// Answers that belong to no workflow yet survive a reload here. They are in the tab’s storage only from the moment that the page unloads
// until the reloaded page reads them.

const STORAGE_KEY = 'phat.reload'

/** The values that outlive one reload of a page. */
export class KeptValues {
  private readonly readers = new Map<string, () => unknown>()
  /** The JSON of each value from before the reload, until its owner is on the page again. */
  private readonly restored = new Map<string, string>()

  /** Takes the stored values out of `storage`. They are restored only if this is a reload of the `path` that stored them. */
  constructor(
    private readonly storage: Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>,
    { path, isReload }: { path: string; isReload: boolean },
  ) {
    const stored: { path: string; values: [string, string][] } | null = JSON.parse(storage.getItem(STORAGE_KEY) ?? 'null')
    storage.removeItem(STORAGE_KEY)
    if (isReload && stored?.path === path) this.restored = new Map(stored.values)
  }

  /** Returns the value that `key` had before the reload, unless `keep` has been called for it since. */
  restore<Value>(key: string): Value | undefined {
    const json = this.restored.get(key)
    return json === undefined ? undefined : JSON.parse(json)
  }

  /** Keeps the JSON value that `read` returns when the page unloads, unless it is undefined. Returns a function that stops this. */
  keep(key: string, read: () => unknown): () => void {
    this.restored.delete(key)
    this.readers.set(key, read)
    return () => {
      if (this.readers.get(key) === read) this.readers.delete(key)
    }
  }

  /** Stores the current values for a reload of `path`. @throws if the storage is full. */
  store(path: string): void {
    const current = [...this.readers].flatMap(([key, read]) => {
      const value = read()
      return value === undefined ? [] : [[key, JSON.stringify(value)]]
    })
    // A second reload may come before a dialog has loaded and taken its values.
    const values = [...this.restored, ...current]
    if (values.length === 0) this.storage.removeItem(STORAGE_KEY)
    else this.storage.setItem(STORAGE_KEY, JSON.stringify({ path, values }))
  }
}
