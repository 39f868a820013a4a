import { commonWords } from '../../../i18n/common.ts'
import type { TemplateTexts } from './types.ts'

export const english: TemplateTexts = {
  blank: commonWords.en.blankTitle('{year}'),
  school: `School union work plan {year}

Guiding idea
Serve the staff, strengthen their voice, and make the union a home for everyone.

Goals
1. Visit at least 10 colleagues who are ill or in need.
2. Hold 4 meetings with the school's management.

Measures
Hold the staff congress and publish what it decides.

Schedule
February:
1. Write the plan for the semester
2. Visit retired colleagues
March:
1. Women's Day
2. Staff congress
April:
Spring walk
May:
Talk on health at work
June:
Review of the semester
`,
  company: `Company union work plan {year}

Guiding idea
Protect the members' rights and keep relations at work fair.

Goals
1. Recruit 20 new members by December.
2. Hold 2 skills contests.

Measures
Sign the collective agreement, run skills contests and collect suggestions.

Schedule
January:
Visit members on duty over New Year
March:
1. Members' congress
2. Health checks
May:
Thank the best teams on Labour Day
July:
Bring cold drinks to those who work in the heat
September:
Skills contest
December:
Review of the year
`,
  house: `Workers' home plan {year}

Guiding idea
Make the union a place that members like to come to.

Goals
1. Recruit 10 volunteers who look after the room.
2. Hold at least 12 evenings for members.

Measures
Furnish one activity room, buy books, agree on opening hours and on who is responsible.

Schedule
March:
Agree on the plan with the members
April to June:
Furnish the room, buy books and equipment
July:
Open the room
October:
Look back with the members and mend what is missing
`,
  street: `Neighbourhood union work plan {year}

Guiding idea
Go to where people work: small firms, couriers, cleaners, guards. Make the union easy to find and to join.

Goals
1. Recruit 80 new members by December.
2. Visit at least 30 firms.
3. Hold 4 service days.

Measures
Reach more people: list the firms of the neighbourhood and who speaks for their staff.
Services: hold a service day every quarter with legal advice and health checks.

Schedule
January:
1. Visit members on duty over New Year
2. Write the plan for the year
March:
1. Women's Day
2. List the firms of the neighbourhood
May:
1. Labour Day
2. Talk on labour law
July:
Bring cold drinks to those who work outdoors
September:
Neighbourhood sports day
November:
Skills training (to be decided)
December:
Review of the year
`,
  congress: `Staff congress work plan {year}

Guiding idea
Ask the staff before deciding what affects them, let their delegates vote on it, and follow up every resolution.

Goals
1. Collect at least 20 proposals by February.
2. Hold 2 training sessions for delegates.

Measures
Before: fill vacant seats and send delegates the agenda and papers.
During: hear the management's report and vote on the collective agreement by secret ballot.
After: publish the resolutions and answer every proposal.

Schedule
January:
1. Agree on the agenda
2. Elect delegates to vacant seats
February:
1. Collect and review proposals
2. Train the delegates
March:
Staff congress
April:
Publish the resolutions and report to the federation
June:
Answer the proposals in writing
September:
1. Check progress on the resolutions
2. Training on writing proposals
December:
Delegates report to their colleagues
`,
  sample: `Example school union work plan {year}

Guiding idea
Serve the staff, make their voice count, and bring people together.

Goals
1. Visit at least 10 colleagues who are ill or in need.
2. Hold 4 meetings with the school's management.

Measures
Democratic management: hold the staff congress each semester and publish what it decides.
Care: keep a list of colleagues who need help.

Schedule
January:
1. Visit retired colleagues
2. Write the plan for the year
March:
Staff congress
April:
Spring sports day
June:
Talk on health at work
September:
Teachers' Day
November:
Badminton tournament
December:
Review of the year
`,
}
