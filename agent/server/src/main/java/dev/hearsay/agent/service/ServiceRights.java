package dev.hearsay.agent.service;

import dev.hearsay.agent.access.AuditLog;
import dev.hearsay.agent.access.Scope;
import dev.hearsay.agent.access.Token;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Services;
import java.util.List;

/**
 * Checks changes of services against a token. The stored name counts as well as the new one, so an id cannot be used to
 * take over another service. Each method throws, or returns the registrar to make the change with. On its thread.
 */
record ServiceRights(Token token, Registrar registrar) {
    Registrar toRegister(Registration registration) {
        token.requireService(registration.service().name());
        toDefine(registration.service().id(), registration.checks());
        AuditLog.recordRegistration(token, registration.service().name());
        return registrar;
    }

    Registrar toDefine(String serviceId, List<Check> checks) {
        for (Check check : token.scope() == Scope.ADMIN ? List.<Check>of() : checks) {
            if (check.target() instanceof CheckTarget.Script) {
                token.require(Scope.ADMIN);
            }
            toChangeCheck(CheckDefinition.named(check).id());
        }
        return toChange(serviceId);
    }

    Registrar toChangeCheck(String checkId) {
        if (token.scope() != Scope.ADMIN) {
            registrar.ownersOf(checkId).forEach(this::toChange);
        }
        return registrar;
    }

    Registrar toChange(String serviceId) {
        token.require(serviceId.equals(Services.WHOLE_MEMBER) ? Scope.ADMIN : Scope.SERVICE);
        if (token.services() != null) {
            registrar.namesOf(serviceId).forEach(token::requireService);
        }
        return registrar;
    }
}
