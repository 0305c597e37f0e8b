//! A portal whose host may be replaced, as it is when the page changes its layout.

use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct PortalProps {
    pub host: Element,
    pub children: Html,
}

/// Renders its children in `host`.
///
/// Yew moves a portal's elements to a new host, but keeps listening for their events on the old one. So each host gets
/// a new portal.
#[component]
pub fn Portal(PortalProps { host, children }: &PortalProps) -> Html {
    let n_hosts = use_mut_ref(|| 0_u32);
    let key = use_memo(host.clone(), |_| n_hosts.replace_with(|n| *n + 1));
    html! { <><key={*key}>{ create_portal(children.clone(), host.clone()) }</></> }
}

#[derive(Properties, PartialEq)]
pub struct PortalToProps {
    pub host: NodeRef,
    pub children: Html,
}

/// Like [`Portal`], for a host that may be created by the same render.
#[component]
pub fn PortalTo(PortalToProps { host, children }: &PortalToProps) -> Html {
    let is_mounted = super::widgets::use_is_mounted();
    match host.cast::<Element>() {
        Some(host) if is_mounted => html! { <Portal {host}>{ children.clone() }</Portal> },
        _ => Html::default(),
    }
}
