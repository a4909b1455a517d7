/** Pyth’s schedule of US equities, as Hermes served it in October 2026. */
export const EQUITIES =
  'America/New_York;0930-1600,0930-1600,0930-1600,0930-1600,0930-1600,C,C;0907/C,1126/C,1127/0930-1300,1224/0930-1300,1225/C,0101/C,0118/C,0215/C,0326/C,0531/C,0618/C,0705/C'
/** Pyth’s schedule of gold, with its first holidays. */
export const METALS = `America/New_York;${'0000-1700&1800-2400,'.repeat(4)}0000-1700,C,1800-2400;0907/0000-1430&1800-2400,1126/0000-1430&1800-2400`
export const FX = 'America/New_York;O,O,O,O,0000-1700,C,1700-2400;'
export const TOKYO = `Asia/Tokyo;${'0900-1130&1230-1530,'.repeat(5)}C,C`

/** An entry of Sources that reads `{ price, time }` from `https://NAME.example.com/`, with a max age of 20 minutes. */
export const marketSource = (name: string, guards: object, confirmed: object = {}) => ({
  name,
  request: { url: `https://${name}.example.com/`, retries: 0 },
  confirmed: { value: { path: '$.price', as: 'decimal' }, time: { paths: ['$.time'], format: 'ms' }, ...confirmed },
  guards: { maxAgeMs: 1_200_000, ...guards },
})
