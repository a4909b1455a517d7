/** The words of the marks: how a worker stands, and who has seen a value. */
export const markTexts = {
  worker: {
    in: 'in the set',
    out: 'outlier, left out',
    late: 'late',
    none: 'took no part',
    heard: 'heard, not judged yet',
    waiting: 'not heard yet',
    needed: 'needed',
    spare: 'may fail',
  },
  quorum: {
    needed: (q: number) => `${q} must agree`,
    spare: (f: number) => (f === 0 ? 'none may fail' : `${f} may fail`),
    of: (n: number, q: number, f: number) => `${q} of ${n} must agree, ${f === 0 ? 'none' : f} may fail`,
  },
  zone: { worker: 'Per worker', agreed: 'Agreed', chain: 'To the chain' },
  sentOut: 'Sent out',
} as const
