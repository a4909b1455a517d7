const AGREE_BRICKS = ['median', 'mean-trimmed', 'identical', 'mode', 'union'].map((id) => `bricks/${id}`)

/** The folders that protect money, each with the other folders or files whose tests also run against its mutants. */
export const NEARBY_TESTS = {
  'bricks/kit/agree': AGREE_BRICKS,
  'engine/cli/enclave': ['engine/cli/deploying/seal-secrets.test.ts'],
  'engine/protocol/agree': [],
  'engine/protocol/attest': [],
  'engine/protocol/committee': [],
  'engine/protocol/delivery': ['engine/protocol/attest/report-time.test.ts', 'engine/runtime/member/read-settled.test.ts'],
  'engine/protocol/deploy': [],
  'engine/protocol/enclave': ['engine/cli/enclave'],
  'engine/protocol/sealing': ['engine/runtime/member/open-secrets.test.ts', 'engine/cli/deploying/seal-secrets.test.ts'],
  'engine/protocol/settle': [],
  'engine/runtime/coordinator': [],
  'engine/runtime/member': [],
  'engine/runtime/runs': [],
  'app/_server/access': ['app/_server/api', 'app/_server/routing', 'app/_server/owners', 'app/_server/team'],
}

/** In these folders, only the decisions about the queue and open items are changed. Their other files need the slower tests. */
export const MUTATED_FILES = {
  'engine/runtime/coordinator': '{queue-head,chain-wait}',
  'engine/runtime/runs': '{open-items,policy,release}',
}
