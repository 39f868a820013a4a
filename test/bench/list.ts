type Options = { repo?: string[]; plans?: string; release?: string; out?: string; sizes?: string }

/** Each is imported when it runs: all of them take seconds to load, and `relay` prepares its typing for half a minute. */
export const BENCHES: Record<string, (options: Options) => Promise<void>> = {
  reading: async () => (await import('./reading.ts')).reading(),
  fields: async (options) => (await import('./fields.ts')).fields(options),
  check: async () => (await import('./check.ts')).check(),
  growth: async () => (await import('./growth.ts')).growth(),
  merge: async (options) => (await import('./merge.ts')).merge(options),
  operations: async () => (await import('./operations.ts')).operations(),
  export: async () => (await import('./export.ts')).exportBench(),
  annex: async () => (await import('./annex.ts')).annex(),
  relay: async () => (await import('./relay.ts')).relay(),
  bodies: async () => (await import('./bodies.ts')).bodies(),
  shares: async () => (await import('./shares.ts')).shares(),
  peers: async () => (await import('./peers/peers.ts')).peers(),
  cluster: async () => (await import('./cluster.ts')).cluster(),
  page: async () => (await import('./page/page.ts')).page(),
  table: async () => (await import('./page/table.ts')).table(),
  start: async () => (await import('./start.ts')).start(),
  typing: async () => (await import('./typing.ts')).typing(),
  'year-view': async () => (await import('./yearView.ts')).yearView(),
  consultation: async () => (await import('./consultation.ts')).consultation(),
  year: async () => (await import('./year.ts')).year(),
  'binder-page': async () => (await import('./binder.ts')).binderFromPage(),
  backup: async () => (await import('./backup.ts')).backup(),
  recovery: async () => (await import('./recovery.ts')).recovery(),
  age: async (options) => (await import('./age.ts')).age(options),
}
