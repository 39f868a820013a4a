/** Collects what today's code shows differently in a release's drafts. */
import type { Code } from './code.ts'
import type { Draft } from './drafts.ts'
import { differences, factsOf } from './facts.ts'

export class Report {
  private readonly today: Code
  /** The seeds that show each difference. */
  private readonly seeds = new Map<string, number[]>()

  constructor(today: Code) {
    this.today = today
  }

  /** The differing lines of one block are one difference, and so are those of the total. */
  add({ plan, seed, update, facts }: Draft): void {
    const lines = differences(facts, factsOf(this.today, update))
    for (const own of Map.groupBy(lines, (line) => line.split(' ')[1]).values()) {
      const difference = [plan, ...own].join('\n')
      this.seeds.set(difference, [...(this.seeds.get(difference) ?? []), seed])
    }
  }

  /** Empty if nothing differs. */
  text(): string {
    return Array.from(this.seeds, ([difference, seeds]) => `${difference}\nseeds ${seeds.join(' ')}\n`).join(
      '\n',
    )
  }
}
