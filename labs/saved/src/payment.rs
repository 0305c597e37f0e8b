//! The change that the lab saves: Ana pays 30, in equal parts, to the owners of the other pages.
//!
//! The model knows only whether a page is old, new or garbage. These balances are labels for those states, chosen so
//! that they total [`TOTAL`] exactly when the pages are all old or all new.

use faultline_model::topics::storage::power_cut::Page;

/// The sum of all balances, before and after the payment.
pub const TOTAL: u32 = 100;
/// Shown in place of a balance that is garbage.
const GARBAGE: &str = "???";

/// An account with its balance before and after the payment.
#[derive(Debug, Clone, Copy)]
pub struct Account {
    pub owner: &'static str,
    pub old: u32,
    pub new: u32,
}

impl Account {
    /// Returns the balance in a page with these contents, or `None` for garbage.
    pub fn balance(self, page: Page) -> Option<u32> {
        match page {
            Page::Old => Some(self.old),
            Page::New => Some(self.new),
            Page::Garbage => None,
        }
    }
}

/// Returns the accounts in the page with this index. A single page holds both Ana's and Ben's.
pub fn accounts(n_pages: u8, page: u8) -> Vec<Account> {
    let before: &[u32] = match n_pages {
        ..=2 => &[20],
        3 => &[10, 10],
        _ => &[10, 5, 5],
    };
    let share = 30 / before.len() as u32;
    let paid = ["Ben", "Cleo", "Dev"].into_iter().zip(before);
    let paid = paid.map(|(owner, &old)| Account { owner, old, new: old + share });
    let all = std::iter::once(Account { owner: "Ana", old: 80, new: 50 }).chain(paid);
    (0..).zip(all).filter(|(at, _)| n_pages == 1 || *at == page).map(|(_, account)| account).collect()
}

fn balances(pages: &[Page]) -> impl Iterator<Item = Option<u32>> {
    (0..).zip(pages).flat_map(|(at, page)| accounts(pages.len() as u8, at).into_iter().map(|it| it.balance(*page)))
}

/// Returns the sum of the balances, or `None` if a page is garbage.
pub fn total(pages: &[Page]) -> Option<u32> {
    balances(pages).sum()
}

pub fn format_balance(balance: Option<u32>) -> String {
    balance.map_or_else(|| GARBAGE.to_owned(), |balance| balance.to_string())
}

/// Formats the balances with their total: `50 + 20 = 70`.
pub fn format_sum(pages: &[Page]) -> String {
    let terms: Vec<String> = balances(pages).map(format_balance).collect();
    format!("{} = {}", terms.join(" + "), format_balance(total(pages)))
}

#[cfg(test)]
mod tests {
    use faultline_model::topics::storage::power_cut::PAGES_MAX;

    use super::*;

    #[test]
    fn the_total_is_right_only_if_the_pages_are_all_old_or_all_new() {
        for n_pages in 1..=PAGES_MAX {
            for mask in 0..1 << n_pages {
                let page = |at| if mask >> at & 1 == 1 { Page::New } else { Page::Old };
                let pages: Vec<Page> = (0..n_pages).map(page).collect();
                let is_whole = pages.iter().all(|page| *page == pages[0]);
                assert_eq!(total(&pages) == Some(TOTAL), is_whole, "{}", format_sum(&pages));
            }
        }
        assert_eq!(format_sum(&[Page::New, Page::Garbage]), "50 + ??? = ???");
    }
}
