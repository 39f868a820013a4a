import { commonWords } from '../../../i18n/common.ts'
import type { TemplateTexts } from './types.ts'

export const english: TemplateTexts = {
  blank: commonWords.en.blankTitle('{year}'),
  school: `School union work plan {year}

Guiding principles
We speak up for all staff, and support any colleague who needs help.

Goals
1. Recruit at least 10 new members.
2. Hold 4 meetings with the head teacher.

Priorities
Raise workload with the governors and report back to members.

Schedule
February:
1. Write the plan for the term
2. Survey members on workload
March:
1. Workplace safety inspection
2. Annual general meeting
April:
Spring walk
May:
Talk on health at work
June:
Review of the term
`,
  company: `Workplace union plan {year}

Guiding principles
We protect members' rights and press for fair treatment at work.

Goals
1. Recruit 20 new members by December.
2. Hold 2 training days.

Priorities
Negotiate the pay agreement, offer training and listen to members.

Schedule
January:
Survey members on pay and conditions
March:
1. Annual general meeting
2. Submit the pay claim
May:
Ballot members on the pay offer
July:
Workplace safety inspection
September:
Training day for representatives
December:
Review of the year
`,
  house: `Staff room plan {year}

Guiding principles
Everyone should have a comfortable place to take a break.

Goals
1. Recruit 10 volunteers to look after the room.
2. Hold at least 12 social events.

Priorities
Furnish the room, and agree on opening hours and a cleaning rota.

Schedule
March:
Agree on the plan with the members
April to June:
Furnish the room, buy books and equipment
July:
Open the room
October:
Ask members what could be better
`,
  street: `Local organising plan {year}

Guiding principles
Go to where people work: small firms, couriers, cleaners, guards. Make the union easy to find and to join.

Goals
1. Recruit 80 new members by December.
2. Visit at least 30 workplaces.
3. Hold 4 advice sessions.

Priorities
Recruitment: map local workplaces and find a contact in each.
Advice: hold a drop-in session every quarter on pay and contracts.

Schedule
January:
1. Survey members on pay and conditions
2. Write the plan for the year
March:
1. Annual general meeting
2. Map local workplaces
May:
1. Recruitment stall in the high street
2. Talk on rights at work
July:
Campaign on working safely in the heat
September:
Family fun day
November:
Skills training (to be decided)
December:
Review of the year
`,
  congress: `Staff conference plan {year}

Guiding principles
Ask the staff before deciding what affects them, let their delegates vote on it, and follow up every resolution.

Goals
1. Collect at least 20 motions by February.
2. Hold 2 training sessions for delegates.

Priorities
Before: fill vacant seats and send delegates the agenda and papers.
During: hear the annual report and vote on the collective agreement by secret ballot.
After: publish the resolutions and reply to every motion.

Schedule
January:
1. Agree on the agenda
2. Elect delegates to vacant seats
February:
1. Collect and review motions
2. Train the delegates
March:
Staff conference
April:
Publish the resolutions and report to the regional office
June:
Reply to the motions in writing
September:
1. Check progress on the resolutions
2. Training on writing motions
December:
Delegates report to their colleagues
`,
  sample: `Example school union work plan {year}

Guiding principles
We speak up for all staff, and bring colleagues together.

Goals
1. Recruit at least 10 new members.
2. Hold 4 meetings with the head teacher.

Priorities
Workload: raise it with the governors and report back to members.
Wellbeing: stay in touch with colleagues on sick leave.

Schedule
January:
1. Survey members on workload
2. Write the plan for the year
March:
Annual general meeting
April:
Spring walk
June:
Talk on health at work
September:
Welcome lunch for new staff
November:
Quiz night
December:
Review of the year
`,
}
